# nginx, a Node app, its migration, PostgreSQL and Redis. The file .env beside this one sets the four images and DB_PASSWORD.
x-app: &app
  build:
    context: ./app
    args:
      BASE: ${NODE_IMAGE}
  mem_limit: 256m
  environment:
    DATABASE_URL: postgres://postgres:${DB_PASSWORD}@db/postgres
    REDIS_URL: redis://cache:6379
    GREETING: ${GREETING:-hello}

services:
  proxy:
    image: ${NGINX_IMAGE}
    mem_limit: 128m
    restart: unless-stopped
    ports: ["80:80"]
    volumes: ["./nginx.conf:/etc/nginx/sites-enabled/default:ro"]
    depends_on: [app]
  app:
    <<: *app
    restart: unless-stopped
    depends_on:
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_started}
  migrate:
    <<: *app
    command: node migrate.js
    depends_on:
      db: {condition: service_healthy}
  db:
    image: ${POSTGRES_IMAGE}
    mem_limit: 256m
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["db-data:/var/lib/postgresql/data"]
    healthcheck:
      test: pg_isready -h 127.0.0.1
      interval: 5s
  cache:
    image: ${REDIS_IMAGE}
    command: --protected-mode no --appendonly yes --appendfsync always
    mem_limit: 128m
    restart: unless-stopped
    volumes: ["cache-data:/var/lib/redis"]

volumes:
  db-data:
  cache-data:
