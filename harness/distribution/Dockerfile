# Sunder's images, for Kubernetes and CI jobs. Build them in the directory of an unpacked release:
#   docker build -t sunder/sunder .
#   docker build -t sunder/target-broker --target broker .

# Debian or Ubuntu with Java 25. On a later Java, simulation is not available and hunts run on processes.
ARG BASE=eclipse-temurin:25-jdk

FROM $BASE AS broker
COPY sunder VERSION LICENSE /opt/sunder/
COPY broker /opt/sunder/broker
EXPOSE 9092
ENTRYPOINT ["/opt/sunder/sunder", "broker", "--override", "listeners=PLAINTEXT://:9092,CONTROLLER://localhost:0"]

FROM $BASE
# The clock-skew fault needs libfaketime. The image may run as any user, so these directories are world-writable.
RUN (dpkg -s libfaketime >/dev/null 2>&1 || (apt-get update && apt-get install -y libfaketime && rm -rf /var/lib/apt/lists/*)) \
    && mkdir -m 1777 /work /home/sunder /home/sunder/.m2 \
    && ln -s /opt/sunder/sunder /usr/local/bin/sunder
COPY . /opt/sunder
RUN sunder setup fetch && rm -rf /root/.m2 /root/.cache
ENV HOME=/home/sunder LANG=C.UTF-8
WORKDIR /work
ENTRYPOINT ["/opt/sunder/sunder"]
