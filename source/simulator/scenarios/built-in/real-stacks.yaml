about: Sixty services in ten stacks, named and labelled as in production. A slow rolling update, and a crash now and then.
failing-tags: true
history: 50h

machines:
  - { name: prod-mgr-fsn1-01, role: manager, memory: 16GiB, labels: { zone: fsn1 } }
  - { name: prod-mgr-nbg1-02, role: manager, memory: 16GiB, labels: { zone: nbg1 } }
  - { name: prod-mgr-hel1-03, role: manager, memory: 16GiB, labels: { zone: hel1, monitoring: "true" } }
  - { name: prod-app-fsn1-01, cpus: 16, memory: 32GiB, labels: { zone: fsn1, tier: app } }
  - { name: prod-app-nbg1-02, cpus: 16, memory: 32GiB, labels: { zone: nbg1, tier: app } }
  - { name: prod-db-fsn1-01, cpus: 16, memory: 64GiB, labels: { zone: fsn1, tier: db } }

images:
  registry.example.com/commerce/shop/storefront:
    cpu: 0.7
    memory: 520MiB
    start: 1s..2s
    healthy-after: 2s..4s
    log-first: ["ready on http://0.0.0.0:3000"]
    log-every: 400ms..2s
    log: [GET / 200 14ms, GET /products/linen-shirt 200 38ms, GET /basket 200 9ms, 2> GET /apple-touch-icon.png 404 1ms]
  registry.example.com/commerce/shop/catalog-api:
    cpu: 0.9
    memory: 410MiB
    log-every: 300ms..2s
    log: ['{"level":"info","method":"GET","path":"/v2/products","status":200,"duration_ms":11}']
  registry.example.com/commerce/shop/checkout:
    cpu: 0.4
    memory: 330MiB
    log-every: 2s..9s
    log: ["order {n}: paid", "order {n}: confirmed", "2> order {n}: card declined"]
  registry.example.com/commerce/shop/order-confirmation-mailer:
    cpu: 0.05
    memory: 90MiB
    log-every: 5s..20s
    log: ["mail {n} sent"]
  registry.example.com/commerce/shop/reindex-products:
    cpu: 1
    memory: 300MiB
    exit-after: 20s..40s
  registry.example.com:5000/finance/billing/api: { cpu: 0.35, memory: 380MiB }
  registry.example.com:5000/finance/billing/invoice-worker: { cpu: 0.25, memory: 240MiB }
  registry.example.com:5000/finance/billing/migrations:
    cpu: 0.2
    memory: 80MiB
    exit-after: 4s..9s
  europe-west3-docker.pkg.dev/example-data/pipelines/event-stream-consumer: { cpu: 0.45, memory: 210MiB }
  docker:
    cpu: 0.1
    memory: 20MiB
    exit-after: 3s..12s
  traefik: { cpu: 0.4, memory: 140MiB }
  nginx: { cpu: 0.03, memory: 12MiB }
  redis: { cpu: 0.06, memory: 48MiB }
  postgres: { cpu: 0.2, memory: 420MiB }
  postgres:17.4: { cpu: 1.8, memory: 7GiB }
  mariadb: { cpu: 0.25, memory: 640MiB }
  rabbitmq: { cpu: 0.2, memory: 190MiB }
  registry: { cpu: 0.03, memory: 35MiB }
  adminer: { cpu: 0.01, memory: 18MiB }
  nextcloud: { cpu: 0.5, memory: 780MiB }
  docker.elastic.co/elasticsearch/elasticsearch:
    cpu: 1.3
    memory: 4GiB
    start: 4s..8s
  clickhouse/clickhouse-server: { cpu: 1.5, memory: 3500MiB }
  metabase/metabase: { cpu: 0.3, memory: 1700MiB }
  ghcr.io/plausible/community-edition: { cpu: 0.15, memory: 390MiB }
  darthsim/imgproxy: { cpu: 1.1, memory: 310MiB }
  gotenberg/gotenberg: { cpu: 0.4, memory: 450MiB }
  collabora/code: { cpu: 0.2, memory: 900MiB }
  ghcr.io/goauthentik/server: { cpu: 0.15, memory: 560MiB }
  invoiceninja/invoiceninja-debian: { cpu: 0.15, memory: 350MiB }
  quay.io/prometheus/prometheus: { cpu: 0.6, memory: 2200MiB }
  quay.io/prometheus/alertmanager: { cpu: 0.02, memory: 30MiB }
  quay.io/prometheus/node-exporter: { cpu: 0.02, memory: 22MiB }
  quay.io/prometheus/blackbox-exporter: { cpu: 0.02, memory: 25MiB }
  quay.io/prometheuscommunity/postgres-exporter: { cpu: 0.01, memory: 15MiB }
  gcr.io/cadvisor/cadvisor: { cpu: 0.15, memory: 160MiB }
  grafana/grafana-oss: { cpu: 0.08, memory: 180MiB }
  grafana/loki: { cpu: 0.3, memory: 720MiB }
  grafana/promtail: { cpu: 0.06, memory: 70MiB }
  louislam/uptime-kuma: { cpu: 0.05, memory: 150MiB }
  crowdsecurity/crowdsec: { cpu: 0.08, memory: 130MiB }
  tecnativa/docker-socket-proxy: { cpu: 0.01, memory: 8MiB }
  ghcr.io/tarampampam/error-pages: { cpu: 0.01, memory: 6MiB }
  prodrigestivill/postgres-backup-local: { cpu: 0.01, memory: 10MiB }
  axllent/mailpit: { cpu: 0.01, memory: 28MiB }
  portainer/portainer-ce: { cpu: 0.03, memory: 65MiB }
  portainer/agent: { cpu: 0.01, memory: 20MiB }
  crazymax/swarm-cronjob: { cpu: 0.01, memory: 14MiB }
  gitlab/gitlab-runner: { cpu: 0.1, memory: 55MiB }

networks:
  - authentik_default
  - billing-staging_default
  - billing_default
  - customer-analytics_default
  - invoiceninja_default
  - monitoring_default
  - nextcloud_default
  - ops_default
  - shop_default
  - traefik-public
  - traefik_default
secrets:
  - authentik_secret_key
  - billing-staging_payment_gateway_key
  - billing-staging_postgres_password
  - billing_payment_gateway_key
  - billing_postgres_password
  - invoiceninja_mariadb_password
  - monitoring_grafana_admin_password
  - shop_postgres_password
  - smtp_password
  - traefik_wildcard_example_com_key
configs:
  - invoiceninja_nginx_conf_v2
  - monitoring_alertmanager_yml_v3
  - monitoring_prometheus_yml_v14
  - traefik_dynamic_v7

services:
  traefik_traefik:
    image: traefik:v3.4.1@sha256:41e449dda835c1a230f3cd25c2c1da2fdfe80305b790a287f199c3cbee57fbcd
    stack: traefik
    networks: [traefik_default, traefik-public]
    mode: global
    constraints: [node.role == manager]
    ports: [80, 443]
    configs: [traefik_dynamic_v7]
    secrets: [traefik_wildcard_example_com_key]
    volumes: [traefik_certificates:/letsencrypt]
    health: { test: "traefik healthcheck --ping", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 128MiB }
    limit: { memory: 512MiB }
    labels:
      traefik.enable: "true"
      traefik.http.routers.traefik-dashboard.rule: Host(`traefik.example.com`)
      traefik.http.routers.traefik-dashboard.entrypoints: websecure
      traefik.http.routers.traefik-dashboard.middlewares: authentik-forward-auth@file,secure-headers@file
      traefik.http.routers.traefik-dashboard.tls.certresolver: letsencrypt
      traefik.http.services.traefik-dashboard.loadbalancer.server.port: "8080"
  traefik_socket-proxy:
    image: tecnativa/docker-socket-proxy:0.3.0
    stack: traefik
    networks: [traefik_default]
    constraints: [node.role == manager]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
  traefik_crowdsec:
    image: crowdsecurity/crowdsec:v1.6.8
    stack: traefik
    networks: [traefik_default]
    volumes: [traefik_crowdsec-data:/var/lib/crowdsec/data]
  traefik_error-pages:
    image: ghcr.io/tarampampam/error-pages:latest
    stack: traefik
    networks: [traefik_default]
    replicas: 2

  shop_storefront:
    image: registry.example.com/commerce/shop/storefront:90d5c1e
    stack: shop
    networks: [shop_default, traefik-public]
    replicas: 6
    spread: [node.labels.zone]
    env: [NODE_ENV=production, CATALOG_URL=http://catalog-api:8080]
    health: { test: "wget -qO- http://localhost:3000/healthz", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 384MiB }
    limit: { cpus: 1, memory: 1GiB }
    update: { parallelism: 1, delay: 10s, order: start-first, on-failure: rollback }
    load: 240
    labels:
      traefik.enable: "true"
      traefik.http.routers.shop-storefront.rule: Host(`shop.example.com`)
      traefik.http.routers.shop-storefront.entrypoints: websecure
      traefik.http.routers.shop-storefront.middlewares: crowdsec@file,secure-headers@file,compress@file
      traefik.http.routers.shop-storefront.tls.certresolver: letsencrypt
      traefik.http.services.shop-storefront.loadbalancer.server.port: "3000"
  shop_catalog-api:
    image: registry.example.com/commerce/shop/catalog-api:aa033a528b603fed46f861d4b3542c417b99d41c@sha256:efd3ecf434a59b6b03d54331dce0418b3446b5bf9f84295a0701c84c41089ab7
    stack: shop
    networks: [shop_default, traefik-public]
    replicas: 4
    constraints: [node.labels.tier == app]
    secrets: [shop_postgres_password]
    health: { test: "wget -qO- http://localhost:8080/healthz", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 256MiB }
    limit: { memory: 768MiB }
    load: 410
    labels:
      traefik.enable: "true"
      traefik.http.routers.shop-catalog-api.rule: Host(`api.example.com`)
      traefik.http.routers.shop-catalog-api.entrypoints: websecure
      traefik.http.routers.shop-catalog-api.middlewares: rate-limit@file,cors@file
      traefik.http.routers.shop-catalog-api.tls.certresolver: letsencrypt
      traefik.http.services.shop-catalog-api.loadbalancer.server.port: "8080"
  shop_checkout:
    image: registry.example.com/commerce/shop/checkout:4.12.0
    stack: shop
    networks: [shop_default, traefik-public]
    replicas: 3
    env:
      - BASKET_TTL=72h
      - CATALOG_URL=http://catalog-api:8080
      - CORS_ORIGINS=https://shop.example.com,https://checkout.example.com
      - CURRENCY=EUR
      - DB_HOST=postgres
      - DB_NAME=shop
      - DB_PASSWORD_FILE=/run/secrets/shop_postgres_password
      - DB_POOL_SIZE=20
      - DB_USER=checkout
      - FEATURE_FLAGS={"giftCards":true,"expressPay":false}
      - HTTP_PROXY=
      - JAVA_OPTS=-Xms256m -Xmx512m -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError -Dfile.encoding=UTF-8
      - LOG_FORMAT=json
      - LOG_LEVEL=info
      - MAIL_FROM=Example Shop <orders@example.com>
      - OTEL_EXPORTER_OTLP_ENDPOINT=http://otel.example.com:4317
      - OTEL_SERVICE_NAME=checkout
      - PAYMENT_API_KEY=example-4f9c27d1b8e6
      - PAYMENT_RETRIES=3
      - PAYMENT_TIMEOUT=20s
      - PAYMENT_URL=https://pay.example.com/v2
      - PUBLIC_URL=https://checkout.example.com
      - RABBITMQ_URL=amqp://checkout:example-71c0@rabbitmq:5672/orders
      - REDIS_URL=redis://redis:6379/1
      - SERVER_PORT=8080
      - SESSION_SECRET=example-a83d05e7c942
      - SHIPPING_COUNTRIES=AT,BE,DE,FI,FR,NL
      - SPRING_PROFILES_ACTIVE=production
      - TAX_MODE=gross
      - TZ=Europe/Berlin
    secrets: [shop_postgres_password]
    health: { test: "wget -qO- http://localhost:8080/healthz", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 256MiB }
    limit: { memory: 768MiB }
    load: 18
    labels:
      traefik.enable: "true"
      traefik.http.routers.shop-checkout.rule: Host(`checkout.example.com`)
      traefik.http.routers.shop-checkout.entrypoints: websecure
      traefik.http.routers.shop-checkout.middlewares: secure-headers@file,compress@file
      traefik.http.routers.shop-checkout.tls.certresolver: letsencrypt
      traefik.http.services.shop-checkout.loadbalancer.server.port: "8080"
  shop_order-confirmation-mailer:
    image: registry.example.com/commerce/shop/order-confirmation-mailer:main-5d1c9e7
    stack: shop
    networks: [shop_default]
    replicas: 2
    env:
      - LOG_LEVEL=info
      - MAIL_FROM=Example Shop <orders@example.com>
      - RABBITMQ_URL=amqp://mailer:example-52be@rabbitmq:5672/orders
      - SMTP_HOST=smtp.example.com
      - SMTP_PASSWORD_FILE=/run/secrets/smtp_password
      - SMTP_PORT=587
      - SMTP_USER=orders
      - TZ=Europe/Berlin
    secrets: [smtp_password]
  shop_image-resizer:
    image: darthsim/imgproxy:v3.27@sha256:6f9043ffab16c2e3b31a77d6d6f8fc693ea0bf5e85f15268437465d591afae16
    stack: shop
    networks: [shop_default, traefik-public]
    replicas: 2
    constraints: [node.labels.tier == app]
    reserve: { cpus: 0.5, memory: 256MiB }
    limit: { cpus: 2, memory: 1GiB }
    labels:
      traefik.enable: "true"
      traefik.http.routers.shop-images.rule: Host(`images.example.com`)
      traefik.http.routers.shop-images.entrypoints: websecure
      traefik.http.routers.shop-images.middlewares: secure-headers@file,compress@file
      traefik.http.routers.shop-images.tls.certresolver: letsencrypt
      traefik.http.services.shop-images.loadbalancer.server.port: "8080"
  shop_elasticsearch:
    image: docker.elastic.co/elasticsearch/elasticsearch:8.17.4
    stack: shop
    networks: [shop_default]
    replicas: 2
    env:
      - ES_JAVA_OPTS=-Xms3g -Xmx3g
      - cluster.name=shop
      - discovery.seed_hosts=tasks.elasticsearch
    max-per-node: 1
    constraints: [node.labels.tier == app]
    volumes: [shop_search-data:/usr/share/elasticsearch/data]
    health: { test: "wget -qO- http://localhost:9200/_cluster/health", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 1, memory: 3GiB }
    limit: { memory: 6GiB }
  shop_rabbitmq:
    image: rabbitmq:4.0-management-alpine
    stack: shop
    networks: [shop_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    ports: [15672]
    volumes: [shop_rabbitmq-data:/var/lib/rabbitmq]
    health: { test: "rabbitmq-diagnostics -q ping", interval: 10s, retries: 3, start-period: 30s }
  shop_redis:
    image: redis:7.4-alpine@sha256:5d304140d35a65e18bc395216ac5d1fbda8a6048023973cc1dd1a289423766b5
    stack: shop
    networks: [shop_default]
    health: { test: "redis-cli ping", interval: 10s, retries: 3, start-period: 30s }
  shop_postgres:
    image: postgres:17.4@sha256:829f0c24b96520bc9197ebbf2d187f58e07e74a8345608bf402c6033758ed6de
    stack: shop
    networks: [shop_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    secrets: [shop_postgres_password]
    volumes: [shop_postgres-data:/var/lib/postgresql/data]
    health: { test: "pg_isready -U postgres", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 2, memory: 4GiB }
    limit: { memory: 12GiB }
  shop_postgres-backup:
    image: prodrigestivill/postgres-backup-local:latest
    stack: shop
    networks: [shop_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    env: [SCHEDULE=@daily, BACKUP_KEEP_DAYS=14]
    secrets: [shop_postgres_password]
    volumes: [/mnt/backups/shop:/backups]
  shop_reindex-products:
    image: registry.example.com/commerce/shop/reindex-products:main-5d1c9e7
    stack: shop
    networks: [shop_default]
    mode: replicated-job
    replicas: 8
    max-concurrent: 2
    restart: { condition: on-failure, max-attempts: 3 }

  billing_api:
    image: registry.example.com:5000/finance/billing/api:v2.31.4
    stack: billing
    networks: [billing_default, traefik-public]
    replicas: 3
    constraints: [node.labels.tier == app]
    secrets: [billing_postgres_password, billing_payment_gateway_key]
    health: { test: "wget -qO- http://localhost:8080/healthz", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 256MiB }
    limit: { memory: 768MiB }
    update: { order: start-first, on-failure: rollback }
    labels:
      traefik.enable: "true"
      traefik.http.routers.billing-api.rule: Host(`billing.example.com`)
      traefik.http.routers.billing-api.entrypoints: websecure
      traefik.http.routers.billing-api.middlewares: secure-headers@file,compress@file
      traefik.http.routers.billing-api.tls.certresolver: letsencrypt
      traefik.http.services.billing-api.loadbalancer.server.port: "8080"
  billing_invoice-worker:
    image: registry.example.com:5000/finance/billing/invoice-worker:v2.31.4
    stack: billing
    networks: [billing_default]
    constraints: [node.labels.tier == app]
    secrets: [billing_postgres_password, billing_payment_gateway_key]
  billing_postgres:
    image: postgres:16.6-alpine@sha256:176f2e8865ca462791544d9ddfa102a47c4ed10b1e669077ded5839e03f2bc0e
    stack: billing
    networks: [billing_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    secrets: [billing_postgres_password]
    volumes: [billing_postgres-data:/var/lib/postgresql/data]
    health: { test: "pg_isready -U postgres", interval: 10s, retries: 3, start-period: 30s }
  billing_migrate-database:
    image: registry.example.com:5000/finance/billing/migrations:v2.31.4
    stack: billing
    networks: [billing_default]
    mode: replicated-job
    restart: { condition: on-failure, max-attempts: 3 }
    secrets: [billing_postgres_password]
  billing_pdf-renderer:
    image: gotenberg/gotenberg:8
    stack: billing
    networks: [billing_default]
    replicas: 2
    constraints: [node.labels.tier == app]
    health: { test: "wget -qO- http://localhost:3000/health", interval: 10s, retries: 3, start-period: 30s }
  billing_nightly-reconciliation:
    image: registry.example.com:5000/finance/billing/reconciliation:v2.31.4
    stack: billing
    networks: [billing_default]
    replicas: 0
    restart: { condition: none }
    labels:
      swarm.cronjob.enable: "true"
      swarm.cronjob.schedule: "0 30 2 * * *"

  billing-staging_api:
    image: registry.example.com:5000/finance/billing/api:sha-e83b6f1c42d0
    stack: billing-staging
    networks: [billing-staging_default, traefik-public]
    replicas: 1
    constraints: [node.labels.tier == app]
    secrets: [billing-staging_postgres_password, billing-staging_payment_gateway_key]
    health: { test: "wget -qO- http://localhost:8080/healthz", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.25, memory: 256MiB }
    limit: { memory: 768MiB }
    update: { order: start-first, on-failure: rollback }
    labels:
      traefik.enable: "true"
      traefik.http.routers.billing-staging-api.rule: Host(`billing.staging.example.com`)
      traefik.http.routers.billing-staging-api.entrypoints: websecure
      traefik.http.routers.billing-staging-api.middlewares: secure-headers@file,compress@file
      traefik.http.routers.billing-staging-api.tls.certresolver: letsencrypt
      traefik.http.services.billing-staging-api.loadbalancer.server.port: "8080"
  billing-staging_invoice-worker:
    image: registry.example.com:5000/finance/billing/invoice-worker:sha-e83b6f1c42d0
    stack: billing-staging
    networks: [billing-staging_default]
    constraints: [node.labels.tier == app]
    secrets: [billing-staging_postgres_password, billing-staging_payment_gateway_key]
  billing-staging_postgres:
    image: postgres:16.6-alpine@sha256:176f2e8865ca462791544d9ddfa102a47c4ed10b1e669077ded5839e03f2bc0e
    stack: billing-staging
    networks: [billing-staging_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    secrets: [billing-staging_postgres_password]
    volumes: [billing-staging_postgres-data:/var/lib/postgresql/data]
    health: { test: "pg_isready -U postgres", interval: 10s, retries: 3, start-period: 30s }
  billing-staging_migrate-database:
    image: registry.example.com:5000/finance/billing/migrations:sha-e83b6f1c42d0
    stack: billing-staging
    networks: [billing-staging_default]
    mode: replicated-job
    restart: { condition: on-failure, max-attempts: 3 }
    secrets: [billing-staging_postgres_password]
  billing-staging_mailpit:
    image: axllent/mailpit:latest
    stack: billing-staging
    networks: [billing-staging_default]
    ports: [8025]

  invoiceninja_app:
    image: invoiceninja/invoiceninja-debian:5.11.62@sha256:042395b1c1ea9ad72eaf1232004a21f41b8f7db7c4dd43b694a3ac4e0b7a69b8
    stack: invoiceninja
    networks: [invoiceninja_default]
    constraints: [node.labels.tier == app]
    secrets: [invoiceninja_mariadb_password, smtp_password]
    volumes: [invoiceninja_storage:/var/www/html/storage]
  invoiceninja_nginx:
    image: nginx:1.27-alpine
    stack: invoiceninja
    networks: [invoiceninja_default, traefik-public]
    configs: [invoiceninja_nginx_conf_v2]
    labels:
      traefik.enable: "true"
      traefik.http.routers.invoiceninja.rule: Host(`invoices.example.com`)
      traefik.http.routers.invoiceninja.entrypoints: websecure
      traefik.http.routers.invoiceninja.middlewares: secure-headers@file,compress@file
      traefik.http.routers.invoiceninja.tls.certresolver: letsencrypt
      traefik.http.services.invoiceninja.loadbalancer.server.port: "80"
  invoiceninja_mariadb:
    image: mariadb:11.4@sha256:6d9ef670fe179deeac2e9fa5bc832d63d7bc9ef8a5d818ae64b3f907e7a7bab5
    stack: invoiceninja
    networks: [invoiceninja_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    secrets: [invoiceninja_mariadb_password]
    volumes: [invoiceninja_mariadb-data:/var/lib/mysql]
    health: { test: "healthcheck.sh --connect", interval: 10s, retries: 3, start-period: 30s }
  invoiceninja_redis:
    image: redis:7.4-alpine
    stack: invoiceninja
    networks: [invoiceninja_default]
    health: { test: "redis-cli ping", interval: 10s, retries: 3, start-period: 30s }

  monitoring_prometheus:
    image: quay.io/prometheus/prometheus:v3.2.1@sha256:ac464d36c41debb8592e1d439d8116c2c83e816d408cf37f3bff7939804a3e60
    stack: monitoring
    networks: [monitoring_default, traefik-public]
    constraints: [node.labels.monitoring == true]
    configs: [monitoring_prometheus_yml_v14]
    volumes: [monitoring_prometheus-data:/prometheus]
    health: { test: "wget -qO- http://localhost:9090/-/healthy", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 0.5, memory: 1GiB }
    limit: { memory: 4GiB }
    labels:
      traefik.enable: "true"
      traefik.http.routers.monitoring-prometheus.rule: Host(`prometheus.example.com`)
      traefik.http.routers.monitoring-prometheus.entrypoints: websecure
      traefik.http.routers.monitoring-prometheus.middlewares: authentik-forward-auth@file,secure-headers@file
      traefik.http.routers.monitoring-prometheus.tls.certresolver: letsencrypt
      traefik.http.services.monitoring-prometheus.loadbalancer.server.port: "9090"
  monitoring_alertmanager:
    image: quay.io/prometheus/alertmanager:v0.28.1
    stack: monitoring
    networks: [monitoring_default]
    constraints: [node.labels.monitoring == true]
    configs: [monitoring_alertmanager_yml_v3]
    secrets: [smtp_password]
  monitoring_grafana:
    image: grafana/grafana-oss:11.6.0@sha256:ddf71b361a17de15f4e3a72e639c2fa2d754d1d8cdb2c8cc5f6da04c04b9f5f4
    stack: monitoring
    networks: [monitoring_default, traefik-public]
    constraints: [node.labels.monitoring == true]
    secrets: [monitoring_grafana_admin_password]
    volumes: [monitoring_grafana-data:/var/lib/grafana]
    health: { test: "wget -qO- http://localhost:3000/api/health", interval: 10s, retries: 3, start-period: 30s }
    labels:
      traefik.enable: "true"
      traefik.http.routers.monitoring-grafana.rule: Host(`grafana.example.com`)
      traefik.http.routers.monitoring-grafana.entrypoints: websecure
      traefik.http.routers.monitoring-grafana.middlewares: secure-headers@file,compress@file
      traefik.http.routers.monitoring-grafana.tls.certresolver: letsencrypt
      traefik.http.services.monitoring-grafana.loadbalancer.server.port: "3000"
  monitoring_loki:
    image: grafana/loki:3.4.2
    stack: monitoring
    networks: [monitoring_default]
    constraints: [node.labels.monitoring == true]
    volumes: [monitoring_loki-data:/loki]
  monitoring_promtail:
    image: grafana/promtail:3.4.2
    stack: monitoring
    networks: [monitoring_default]
    mode: global
    volumes: [/var/lib/docker/containers:/var/lib/docker/containers:ro]
  monitoring_node-exporter:
    image: quay.io/prometheus/node-exporter:v1.9.1
    stack: monitoring
    networks: [monitoring_default]
    mode: global
    volumes: [/:/host:ro]
    reserve: { cpus: 0.05, memory: 32MiB }
    limit: { memory: 128MiB }
  monitoring_cadvisor:
    image: gcr.io/cadvisor/cadvisor:v0.52.1@sha256:5ca6709f1b617c2d7a4d9bcb875a40273d56e5a3da73beb05698d264c2d47e31
    stack: monitoring
    networks: [monitoring_default]
    mode: global
    volumes: [/sys:/sys:ro, /var/lib/docker:/var/lib/docker:ro]
    reserve: { cpus: 0.1, memory: 128MiB }
    limit: { memory: 512MiB }
  monitoring_blackbox-exporter:
    image: quay.io/prometheus/blackbox-exporter:v0.26.0
    stack: monitoring
    networks: [monitoring_default]
  monitoring_postgres-exporter:
    image: quay.io/prometheuscommunity/postgres-exporter:latest
    stack: monitoring
    networks: [monitoring_default]
    secrets: [shop_postgres_password]
  monitoring_uptime-kuma:
    image: louislam/uptime-kuma:1
    stack: monitoring
    networks: [monitoring_default, traefik-public]
    constraints: [node.labels.monitoring == true]
    volumes: [monitoring_uptime-kuma-data:/app/data]
    labels:
      traefik.enable: "true"
      traefik.http.routers.monitoring-uptime-kuma.rule: Host(`status.example.com`)
      traefik.http.routers.monitoring-uptime-kuma.entrypoints: websecure
      traefik.http.routers.monitoring-uptime-kuma.middlewares: secure-headers@file,compress@file
      traefik.http.routers.monitoring-uptime-kuma.tls.certresolver: letsencrypt
      traefik.http.services.monitoring-uptime-kuma.loadbalancer.server.port: "3001"

  authentik_server:
    image: ghcr.io/goauthentik/server:2025.2.4@sha256:3aa5702db62e6d99e5d4dbb475ed6e0a02d05a9824a5114e0ba52c54efc03c34
    stack: authentik
    networks: [authentik_default, traefik-public]
    replicas: 2
    secrets: [authentik_secret_key]
    health: { test: "ak healthcheck", interval: 10s, retries: 3, start-period: 30s }
    labels:
      traefik.enable: "true"
      traefik.http.routers.authentik.rule: Host(`sso.example.com`)
      traefik.http.routers.authentik.entrypoints: websecure
      traefik.http.routers.authentik.middlewares: secure-headers@file,compress@file
      traefik.http.routers.authentik.tls.certresolver: letsencrypt
      traefik.http.services.authentik.loadbalancer.server.port: "9000"
  authentik_worker:
    image: ghcr.io/goauthentik/server:2025.2.4@sha256:3aa5702db62e6d99e5d4dbb475ed6e0a02d05a9824a5114e0ba52c54efc03c34
    stack: authentik
    networks: [authentik_default]
    secrets: [authentik_secret_key, smtp_password]
  authentik_postgresql:
    image: postgres:16.6-alpine
    stack: authentik
    networks: [authentik_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    volumes: [authentik_database:/var/lib/postgresql/data]
    health: { test: "pg_isready -U postgres", interval: 10s, retries: 3, start-period: 30s }
  authentik_redis:
    image: redis:7.4-alpine
    stack: authentik
    networks: [authentik_default]
    health: { test: "redis-cli ping", interval: 10s, retries: 3, start-period: 30s }

  nextcloud_app:
    image: nextcloud:31.0.2-apache@sha256:2b030cdcd8889de3cebc153d63e327e3e0f2989a1fa6af34756a402ba1cb040f
    stack: nextcloud
    networks: [nextcloud_default, traefik-public]
    constraints: [node.labels.tier == app]
    volumes: [/mnt/nfs/nextcloud:/var/www/html]
    reserve: { cpus: 0.5, memory: 512MiB }
    limit: { memory: 2GiB }
    labels:
      traefik.enable: "true"
      traefik.http.routers.nextcloud.rule: Host(`cloud.example.com`)
      traefik.http.routers.nextcloud.entrypoints: websecure
      traefik.http.routers.nextcloud.middlewares: nextcloud-dav-redirect@file,secure-headers@file
      traefik.http.routers.nextcloud.tls.certresolver: letsencrypt
      traefik.http.services.nextcloud.loadbalancer.server.port: "80"
  nextcloud_collabora:
    image: collabora/code:24.04.13.2.1
    stack: nextcloud
    networks: [nextcloud_default, traefik-public]
    constraints: [node.labels.tier == app]
    labels:
      traefik.enable: "true"
      traefik.http.routers.nextcloud-collabora.rule: Host(`office.example.com`)
      traefik.http.routers.nextcloud-collabora.entrypoints: websecure
      traefik.http.routers.nextcloud-collabora.middlewares: secure-headers@file,compress@file
      traefik.http.routers.nextcloud-collabora.tls.certresolver: letsencrypt
      traefik.http.services.nextcloud-collabora.loadbalancer.server.port: "9980"
  nextcloud_mariadb:
    image: mariadb:11.4
    stack: nextcloud
    networks: [nextcloud_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    volumes: [nextcloud_mariadb-data:/var/lib/mysql]
    health: { test: "healthcheck.sh --connect", interval: 10s, retries: 3, start-period: 30s }
  nextcloud_redis:
    image: redis:7.4-alpine
    stack: nextcloud
    networks: [nextcloud_default]
    health: { test: "redis-cli ping", interval: 10s, retries: 3, start-period: 30s }

  customer-analytics_plausible:
    image: ghcr.io/plausible/community-edition:v3.0.1
    stack: customer-analytics
    networks: [customer-analytics_default, traefik-public]
    constraints: [node.labels.tier == app]
    labels:
      traefik.enable: "true"
      traefik.http.routers.customer-analytics-plausible.rule: Host(`analytics.example.com`)
      traefik.http.routers.customer-analytics-plausible.entrypoints: websecure
      traefik.http.routers.customer-analytics-plausible.middlewares: secure-headers@file,compress@file
      traefik.http.routers.customer-analytics-plausible.tls.certresolver: letsencrypt
      traefik.http.services.customer-analytics-plausible.loadbalancer.server.port: "8000"
  customer-analytics_clickhouse:
    image: clickhouse/clickhouse-server:24.12-alpine
    stack: customer-analytics
    networks: [customer-analytics_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    volumes: [customer-analytics_events:/var/lib/clickhouse]
    health: { test: "wget -qO- http://localhost:8123/ping", interval: 10s, retries: 3, start-period: 30s }
    reserve: { cpus: 1, memory: 2GiB }
    limit: { cpus: 4, memory: 8GiB }
  customer-analytics_metabase:
    image: metabase/metabase:latest
    stack: customer-analytics
    networks: [customer-analytics_default, traefik-public]
    constraints: [node.labels.tier == app]
    reserve: { cpus: 0.5, memory: 1GiB }
    limit: { memory: 3GiB }
    labels:
      traefik.enable: "true"
      traefik.http.routers.customer-analytics-metabase.rule: Host(`reports.example.com`)
      traefik.http.routers.customer-analytics-metabase.entrypoints: websecure
      traefik.http.routers.customer-analytics-metabase.middlewares: authentik-forward-auth@file,secure-headers@file
      traefik.http.routers.customer-analytics-metabase.tls.certresolver: letsencrypt
      traefik.http.services.customer-analytics-metabase.loadbalancer.server.port: "3000"
  customer-analytics_event-stream-consumer:
    image: europe-west3-docker.pkg.dev/example-data/pipelines/event-stream-consumer:20250412-c4e1f9a
    stack: customer-analytics
    networks: [customer-analytics_default]
    replicas: 3

  ops_portainer:
    image: portainer/portainer-ce:2.27.3
    stack: ops
    networks: [ops_default]
    constraints: [node.role == manager]
    ports: [9443]
    volumes: [ops_portainer-data:/data]
  ops_portainer-agent:
    image: portainer/agent:2.27.3
    stack: ops
    networks: [ops_default]
    mode: global
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  ops_swarm-cronjob:
    image: crazymax/swarm-cronjob:latest
    stack: ops
    networks: [ops_default]
    constraints: [node.role == manager]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  ops_prune-images:
    image: docker:28-cli
    stack: ops
    networks: [ops_default]
    mode: global-job
    args: [docker, image, prune, --all, --force]
    restart: { condition: on-failure, max-attempts: 3 }
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  ops_offsite-backup:
    image: restic/restic:0.18.0
    stack: ops
    networks: [ops_default]
    constraints: [node.hostname == prod-db-fsn1-01]
    volumes: [/mnt/backups:/data:ro]
    replicas: 0
    restart: { condition: none }
    labels:
      swarm.cronjob.enable: "true"
      swarm.cronjob.schedule: "0 0 4 * * *"
  ops_gitlab-runner:
    image: gitlab/gitlab-runner:alpine-v17.10.1
    stack: ops
    networks: [ops_default]
    replicas: 2
    constraints: [node.labels.tier == app]

  registry-mirror:
    image: registry:2
    constraints: [node.role == manager]
    ports: [5000]
    volumes: [registry-mirror-data:/var/lib/registry]
  adminer:
    image: adminer:latest
    ports: [8081:8080]
    networks: [shop_default, billing_default]

timeline:
  - { at: -26h, image: { shop_checkout: registry.example.com/commerce/shop/checkout:4.12.1 } }
  - { at: -5h, image: { shop_storefront: registry.example.com/commerce/shop/storefront:3f9c2ab } }
  - { at: -3h, crash: shop_order-confirmation-mailer, exit-code: 1 }
  - at: 20s
    every: 5m
    image:
      shop_storefront:
        - registry.example.com/commerce/shop/storefront:b71e04d
        - registry.example.com/commerce/shop/storefront:3f9c2ab
  - {
      at: 150s,
      every: 4m,
      crash: [shop_order-confirmation-mailer, customer-analytics_event-stream-consumer],
      exit-code: 1,
    }
