# An image of a program that is built already. Its context is a folder with that program, such as the unpacked archive:
#
#   docker build --file nodes/deploy/Dockerfile --tag auberge target/release
#
# It runs as the user 10001 and writes to /var/lib/auberge and /tmp only, so the rest can be read-only.

FROM docker.io/library/debian:bookworm-slim
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -r /var/lib/apt/lists/* \
    && useradd --uid 10001 --home-dir /var/lib/auberge --no-create-home --shell /usr/sbin/nologin auberge \
    && install --directory --owner=auberge --group=auberge --mode=0700 /var/lib/auberge
COPY auberge /usr/local/bin/
RUN mkdir -p /usr/share/doc/auberge && auberge licenses >/usr/share/doc/auberge/THIRD-PARTY.txt
USER 10001:10001
WORKDIR /var/lib/auberge
VOLUME /var/lib/auberge
# The address that `auberge health` and the commands of operators use. Set it if the server listens elsewhere.
ENV AUBERGE_URL=http://127.0.0.1:8080
HEALTHCHECK --interval=10s --timeout=6s --start-period=60s CMD ["auberge", "health", "--ready"]
ENTRYPOINT ["auberge"]
CMD ["serve", "--data", "/var/lib/auberge"]
