FROM python:3.13-slim AS build
RUN python -m venv /opt/postroom
WORKDIR /src
COPY requirements/runtime.txt requirements/
RUN /opt/postroom/bin/pip install --no-cache-dir --require-hashes -r requirements/runtime.txt
COPY pyproject.toml README.md LICENSE ./
COPY src src
RUN /opt/postroom/bin/pip install --no-cache-dir --no-deps .

FROM python:3.13-slim
# Runners create a git worktree for each todo.
RUN apt-get update && apt-get install --yes --no-install-recommends git && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/postroom /opt/postroom
RUN useradd --uid 10001 --no-create-home postroom && install -d -o postroom -m 700 /data
USER postroom
ENV PATH=/opt/postroom/bin:$PATH POSTROOM_DATA=/data POSTROOM_LOG=json
VOLUME /data
HEALTHCHECK --start-period=20s \
  CMD ["python", "-c", "import urllib.request; urllib.request.urlopen('http://127.0.0.1:7373/ready', timeout=5)"]
ENTRYPOINT ["postroom"]
CMD ["serve"]
