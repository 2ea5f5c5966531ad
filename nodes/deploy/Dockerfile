# An image of auberge, built from the root of the repository:
#
#   docker build --file nodes/deploy/Dockerfile --tag auberge .
#
# It runs as the user 10001 and writes to /var/lib/auberge and /tmp only, so the rest can be read-only.

FROM rust:1.95-bookworm AS build
# The toolchain of the image, not a newer one that rust-toolchain.toml would download.
ENV RUSTUP_TOOLCHAIN=1.95.0
WORKDIR /source
COPY . .
RUN cargo build --release --locked

FROM debian:bookworm-slim
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /source/target/release/auberge /usr/local/bin/
RUN useradd --uid 10001 --home-dir /var/lib/auberge --no-create-home --shell /usr/sbin/nologin auberge \
    && install --directory --owner=auberge --group=auberge --mode=0700 /var/lib/auberge
USER 10001:10001
WORKDIR /var/lib/auberge
VOLUME /var/lib/auberge
# The address that `auberge health` and the commands of operators use. Set it if the server listens elsewhere.
ENV AUBERGE_URL=http://127.0.0.1:8080
HEALTHCHECK --interval=10s --timeout=6s --start-period=60s CMD ["auberge", "health", "--ready"]
ENTRYPOINT ["auberge"]
CMD ["serve", "--data", "/var/lib/auberge"]
