machines:
  - { name: m1, role: manager }
images:
  shop/pdf: { exit-after: 10s, exit-code: 137, exit-pattern: "exit,run" }
  shop/api: { stop-code: 143 }
  shop/polite: { stop-code: 0 }
services:
  pdf: { image: shop/pdf:1 }
  api:
    image: shop/api:1
    health: { test: 'echo "curl: not found; password=hunter2"; exit 127', interval: 2s }
  polite:
    image: shop/polite:1
    health: { test: "exit 3", interval: 2s }
