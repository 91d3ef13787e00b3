# Postroom with its sandbox, a browser and an agent program. See docs/operations/container.md.
# The layers go from what changes least to what changes most.

# Debian 13, or an image that is built on it.
ARG BASE=debian:trixie-slim
FROM $BASE

ARG DEBIAN_FRONTEND=noninteractive
RUN apt-get update \
    && apt-get install --yes --no-install-recommends \
        bubblewrap ca-certificates chromium curl fonts-liberation git git-lfs make nano nodejs npm openssh-client \
        procps python3-venv socat tini \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb \
    && useradd --uid 10001 --create-home --shell /bin/bash postroom \
    && install -d -o postroom -g postroom -m 700 /data

# Further Debian packages that a project needs.
ARG PACKAGES=""
RUN if [ -n "$PACKAGES" ]; then \
        apt-get update \
        && apt-get install --yes --no-install-recommends $PACKAGES \
        && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb; \
    fi

COPY requirements/runtime.txt requirements/uv.txt /src/requirements/
RUN python3 -m venv /opt/postroom \
    && /opt/postroom/bin/pip install --no-cache-dir --require-hashes \
        -r /src/requirements/runtime.txt -r /src/requirements/uv.txt

# The npm packages of the agent programs.
ARG AGENTS=@anthropic-ai/claude-code
RUN if [ -n "$AGENTS" ]; then \
        npm install --global --engine-strict --no-audit --no-fund --cache /tmp/npm $AGENTS \
        && rm -rf /tmp/npm; \
    fi

COPY pyproject.toml README.md LICENSE /src/
COPY src /src/src
RUN /opt/postroom/bin/pip install --no-cache-dir --no-deps /src

USER postroom
WORKDIR /home/postroom
ENV PATH=/opt/postroom/bin:$PATH LANG=C.UTF-8 POSTROOM_DATA=/data POSTROOM_LOG=json
# The home is apart from the data folder, since the sandbox shows no tool that lies in the latter.
VOLUME /data /home/postroom
HEALTHCHECK --start-period=20s \
    CMD curl --fail --silent --max-time 5 --noproxy "*" --unix-socket "$POSTROOM_DATA/postroom.sock" localhost/ready
# tini reaps the processes that runs leave behind.
ENTRYPOINT ["tini", "--", "postroom"]
CMD ["serve"]
