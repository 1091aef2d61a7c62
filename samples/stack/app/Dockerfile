ARG BASE
FROM $BASE
WORKDIR /srv
COPY server.js migrate.js ./
USER www-data
EXPOSE 3000
CMD ["node", "server.js"]
