version: "3.8"
services:
  web:
    image: shop/web:3.1
    ports: ["80:3000"]
    deploy: { replicas: 2 }
