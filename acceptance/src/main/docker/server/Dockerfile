# The machine that compiles the catalogs: a node with Debian's puppetserver and its authority.
# The tutorial also publishes packages and deploys modules on it.
# SOURCES are this machine's package sources, for the time of the build.
ARG NODE
FROM ${NODE}
ENV DEBIAN_FRONTEND=noninteractive
ARG SOURCES
RUN echo "${SOURCES}" > /etc/apt/sources.list.d/build.list \
    && apt-get update -qq \
    && apt-get install -y -qq --no-install-recommends puppetserver git gpg gpg-agent r10k binutils \
    && rm -rf /etc/apt/sources.list.d/build.list /var/lib/apt/lists/* /var/cache/apt/*.bin \
        /var/cache/apt/archives/*.deb \
    && apt-get update -qq
# Debian ships the server as sources, which take 30 s of CPU time to compile at every start.
COPY compile.clj /tmp/compile.clj
RUN cd /usr/share/puppetserver && mkdir /tmp/classes \
    && java -cp /tmp/classes:puppetserver.jar clojure.main /tmp/compile.clj \
    && echo "Class-Path: $(readlink puppetserver.jar)" > /tmp/manifest \
    && java -m jdk.jartool/sun.tools.jar.Main --create --no-compress --file compiled.jar \
        --manifest /tmp/manifest --main-class puppetlabs.trapperkeeper.main -C /tmp/classes . \
    && ln -sf compiled.jar puppetserver.jar \
    && rm -r /tmp/classes /tmp/manifest /tmp/compile.clj
COPY puppet.conf /etc/puppet/puppet.conf
# The server is short-lived, and starts faster without the optimising JIT compiler and the verifier.
# With Debian's 1 GB of heap it spends a quarter of its time on garbage. The rule lets the tests flush
# environments.
ARG JVM="-Xms2g -Xmx2g -Xmn1g -XX:MetaspaceSize=512m -XX:+UseSerialGC -XX:+UseTransparentHugePages"
ARG QUICK="-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
ARG RULE="match-request: { path: /puppet-admin-api/v1/environment-cache, type: path }"
RUN sed -i "s/-Xms1g -Xmx1g/${JVM} ${QUICK}/" /etc/default/puppetserver \
    && echo "authorization.rules += { ${RULE}, allow-unauthenticated: true, sort-order: 1, name: flush }" \
        >> /etc/puppet/puppetserver/conf.d/auth.conf \
    && puppetserver ca setup
