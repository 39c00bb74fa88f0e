# The Parley server with its models. Packages are byte-compiled, which saves each Ray worker seconds at start.
FROM python:3.14-slim-bookworm

# libgomp1: the embedded graph; openssh-client and rsync: after `ray up`, the head's container starts the workers with
# them; wget: KubeRay's probes.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends libgomp1 openssh-client rsync tesseract-ocr wget \
 && rm -rf /var/lib/apt/lists/*

WORKDIR /opt/parley

COPY requirements/extras.lock ./requirements.lock
RUN pip install --no-cache-dir --no-deps --require-hashes -r requirements.lock \
 && python -m compileall -q -j 0 -x olefile2 /usr/local/lib/python3.14/site-packages

COPY pyproject.toml README.md LICENSE NOTICE serve_app.py ./
COPY parley ./parley
COPY memory ./memory
COPY graph ./graph
COPY actors ./actors
COPY negotiation ./negotiation
COPY offline ./offline
COPY ingestion ./ingestion
COPY serving ./serving
COPY scenarios ./scenarios
COPY examples ./examples
RUN pip install --no-cache-dir --no-deps --no-build-isolation -e . \
 && python -m compileall -q parley memory graph actors negotiation ingestion offline serving scenarios serve_app.py \
 && useradd --create-home --home-dir /var/lib/parley-home parley \
 && install -d -o parley -g parley /var/lib/parley

# Containers start without downloading anything.
# The cache stays writable, because the first voice note downloads Whisper.
ENV HF_HOME=/opt/huggingface
RUN parley download \
 && rm -rf /opt/huggingface/xet \
 && chmod -R a+rX /opt/huggingface \
 && install -d -o parley -g parley /opt/huggingface /opt/huggingface/hub /opt/huggingface/hub/.locks

# Unless the image names a HOME, `ray up` mounts Ray's token under /root.
USER parley
ENV HOME=/var/lib/parley-home \
    PARLEY_STATE=/var/lib/parley \
    PYTHONUNBUFFERED=1
EXPOSE 8000
CMD ["python", "-m", "serve_app"]
