ARG HYPHA=hypha:local
FROM ${HYPHA}
COPY target/functions /opt/hypha/functions
