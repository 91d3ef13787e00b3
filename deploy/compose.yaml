# POSTROOM_SITE=postroom.example.com POSTGRES_PASSWORD=… docker compose up --detach
#
# Postroom listens on 127.0.0.1 only, here as everywhere, since it speaks plain HTTP: on any other way, tokens could be
# read. So it runs in the network of the proxy, which speaks HTTPS and is the only way in.
name: postroom

services:
  postroom:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    environment:
      POSTROOM_DATABASE: postgresql://postroom:${POSTGRES_PASSWORD:?choose one without special characters}@postgres/postroom
    volumes:
      - data:/data
      - home:/home/postroom
    network_mode: service:proxy
    depends_on:
      proxy:
        condition: service_started
        restart: true
      postgres:
        condition: service_healthy
    restart: unless-stopped
    cap_drop: [ALL]
    # To run agents here, add the options that the sandbox needs: see docs/operations/container.md.
    security_opt: ["no-new-privileges:true"]

  proxy:
    image: caddy:2
    environment:
      POSTROOM_SITE: ${POSTROOM_SITE:?the name under which everybody finds this machine}
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped

  postgres:
    image: postgres:17
    environment:
      POSTGRES_USER: postroom
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready --username postroom
      interval: 5s
    restart: unless-stopped

volumes:
  data:
  home:
  certificates:
  postgres:
