# The two images of this directory behind nginx. The file .env beside it sets WEB_IMAGE, DB_IMAGE, PROXY_IMAGE and DB_PASSWORD.
x-app: &app
  image: ${WEB_IMAGE}
  mem_limit: 256m
  environment:
    DATABASE_URL: postgres://postgres:${DB_PASSWORD}@db/postgres
    GREETING: ${GREETING:-hello}

services:
  db:
    image: ${DB_IMAGE}
    command: postgres -c max_connections=40 -c shared_buffers=32MB
    mem_limit: 256m
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    healthcheck:
      test: pg_isready
  migrate:
    <<: *app
    command: python3 app.py migrate
    depends_on:
      db: {condition: service_healthy}
  web:
    <<: *app
    restart: unless-stopped
    expose: [8080]
    depends_on:
      migrate: {condition: service_completed_successfully}
  proxy:
    image: ${PROXY_IMAGE}
    mem_limit: 128m
    ports: ["80:80"]
    volumes: ["./nginx.conf:/etc/nginx/sites-enabled/default:ro"]
    depends_on: [web]
