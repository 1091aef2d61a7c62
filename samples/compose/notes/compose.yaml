# nginx, PHP-FPM and cron on one volume, with MariaDB. The file .env beside this one sets REGISTRY and DB_PASSWORD.
services:
  web:
    image: ${REGISTRY}/nginx:1
    restart: unless-stopped
    mem_limit: 192m
    ports: ["80:80"]
    volumes:
      - html:/var/www/html:ro
      - assets:/srv/assets
      - ./nginx.conf:/etc/nginx/sites-enabled/default:ro
    depends_on: [app]
  app:
    image: ${REGISTRY}/php:1
    restart: unless-stopped
    mem_limit: 192m
    environment:
      TITLE: first
      DB_PASSWORD: ${DB_PASSWORD}
    volumes: ["html:/var/www/html"]
    depends_on:
      db: {condition: service_healthy}
  cron:
    image: ${REGISTRY}/php:1
    restart: unless-stopped
    mem_limit: 192m
    command: cron -f
    stop_signal: SIGTERM
    volumes: ["html:/var/www/html"]
  db:
    image: ${REGISTRY}/mariadb:1
    restart: unless-stopped
    mem_limit: 320m
    environment:
      MARIADB_DATABASE: notes
      MARIADB_USER: notes
      MARIADB_PASSWORD: ${DB_PASSWORD}
    volumes: ["db:/var/lib/mysql"]
    healthcheck:
      test: ["CMD", "test", "-S", "/run/mysqld/mysqld.sock"]
      interval: 10s
      timeout: 10s
      start_period: 5m

volumes:
  html:
  assets:
  db:
