#!/usr/bin/env bash
# Builds the Dockerfile as the image `parley-test`, without an engine or a registry.
# Buildah keeps the base and the layers, so that a change to the code installs no dependency again.
set -euo pipefail
export BUILDAH_ISOLATION=chroot
base=localhost/parley-test-base
certificates=/etc/ssl/certs/ca-certificates.crt

# Stands in for python:3.14-slim-bookworm: a minimal Debian, with Python and pip in /usr/local.
build_base() {
  container=$(buildah from scratch)
  trap 'buildah rm "$container" >/dev/null' EXIT
  root=$(buildah mount "$container")
  debootstrap --variant=minbase --include=ca-certificates,netbase,tzdata bookworm "$root"
  .venv/bin/python tools/install_python.py "$root/usr/local"
  buildah config --env PATH=/usr/local/bin:/usr/sbin:/usr/bin --env LANG=C.UTF-8 "$container"
  buildah run "$container" python -m ensurepip --default-pip

  # Download as this machine does, which may be through a proxy with its own certificate.
  cp "${SSL_CERT_FILE:-$certificates}" "$root$certificates"
  buildah config --env SSL_CERT_FILE=$certificates --env PIP_CERT=$certificates "$container"
  for name in PIP_INDEX_URL PIP_DEFAULT_TIMEOUT HF_HUB_DISABLE_XET HF_HUB_DOWNLOAD_TIMEOUT HF_HUB_ETAG_TIMEOUT; do
    [ -z "${!name:-}" ] || buildah config --env "$name=${!name}" "$container"
  done
  buildah commit --quiet "$container" $base
}

buildah inspect --type image $base &>/dev/null || build_base
buildah build --layers --pull-never --from $base --tag parley-test .
