# swarmtop for machines without Node; media/docs/install.md says how to use it.
# BASE may be any image with Node 26 or later and npm. One without apk must contain ssh and docker.
ARG BASE=node:26-alpine

FROM $BASE AS build
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
# Skips `prepare`, because the source is not copied yet.
RUN npm ci --ignore-scripts
COPY . .
RUN node source/build/package-hooks.js build

FROM $BASE
RUN command -v ssh && command -v docker || apk add --no-cache openssh-client docker-cli
WORKDIR /usr/local/lib/swarmtop
COPY license package.json ./
COPY media/docs media/docs
COPY --from=build /build/dist dist
RUN ln -s "$PWD/dist/cli.js" /usr/local/bin/swarmtop
# Without a UTF-8 locale swarmtop draws ASCII only.
ENV LANG=C.UTF-8 XDG_STATE_HOME=/data
WORKDIR /data
ENTRYPOINT ["swarmtop"]
