services:
  web:
    image: nginx:${NGINX_VERSION:-1.26}
    ports: ["8080:80"]
    deploy:
      replicas: 5
