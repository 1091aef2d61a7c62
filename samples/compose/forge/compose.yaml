# Gitea with SSH, beside a DNS server that listens on IPv4 only. The file .env beside this one sets REGISTRY.
services:
  gitea:
    image: ${REGISTRY}/gitea:1
    restart: unless-stopped
    mem_limit: 768m
    ports: ["3000:3000", "2222:2222"]
    volumes: ["data:/data"]
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3</dev/tcp/127.0.0.1/3000"]
      interval: 10s
      timeout: 10s
      start_period: 10m
  dns:
    image: ${REGISTRY}/dnsmasq:1
    restart: unless-stopped
    mem_limit: 128m
    command: --no-resolv --no-hosts --log-facility=- --bind-interfaces --listen-address=0.0.0.0 --host-record=git.office.test,192.0.2.10
    ports: ["53:53/udp", "53:53/tcp"]

volumes:
  data:
