# Serves Parley to other devices over HTTPS, with sign-in. Caddy obtains and renews the certificate.
#
#   echo PARLEY_PUBLIC_URL=https://parley.example >> .env
#   docker compose -f docker-compose.yml -f deploy/compose/tls.yml up -d
#   docker compose exec app parley sign-in
services:
  app:
    environment:
      PARLEY_SHARE: "true"
      PARLEY_PUBLIC_URL: &url ${PARLEY_PUBLIC_URL:?Set it to an address such as https://parley.example}
      PARLEY_SERVE__PUBLISHED_LOCALLY: "false"
    networks:
      default:
        aliases: [shared-app]  # only in this file, so that a leftover proxy never reaches an app without sign-in

  caddy:
    image: caddy:2-alpine
    command: ["caddy", "reverse-proxy", "--from", *url, "--to", "shared-app:8000"]
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - certificates:/data
    depends_on:
      - app
    restart: unless-stopped

volumes:
  certificates:
