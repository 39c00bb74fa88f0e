#!/usr/bin/env bash
# onnxruntime 1.32.0 on Linux: the import alone makes a device id and a store for telemetry events in the user's cache.
#
# Its telemetry used to be of Windows only. Neither DO_NOT_TRACK nor disable_telemetry_events() prevents this;
# ORT_DISABLE_TELEMETRY does, and so does CI=true, so that a pipeline never sees what its users get.
# Seen: deviceid and onnxruntime.db with DO_NOT_TRACK=1, no file with the other two. It runs without a network (unshare).
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check onnxruntime==1.32.0

left_with() {
  mkdir "$folder/$1"
  unshare -rn env -i HOME="$folder/$1" "$1" "$folder/venv/bin/python" \
    -c 'import onnxruntime; onnxruntime.disable_telemetry_events()'
  found=$(find "$folder/$1" -type f -printf '%f\n' | sort | xargs)
  echo "$1: ${found:-nothing}"
  [ "$found" = "$2" ] || { echo "it has changed" >&2; exit 1; }
}

left_with DO_NOT_TRACK=1 "deviceid onnxruntime.db"
left_with ORT_DISABLE_TELEMETRY=1 ""
left_with CI=true ""
