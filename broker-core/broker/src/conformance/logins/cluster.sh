# shellcheck shell=bash
# Functions for scripts that test three secured nodes. Source it with the arguments MILLRACE_HOME and FIRST_PORT.

millrace=$(cd "$1" && pwd)/bin/millrace first_port=$2
work=$(mktemp -d)
cluster=
echo "Logs: $work"
trap stop_cluster EXIT

# Clients with a password use a node's first port, and those with a certificate its third.
addresses() { # 0, 1 or 2
  echo "127.0.0.1:$((first_port + $1)),127.0.0.1:$((first_port + $1 + 3)),127.0.0.1:$((first_port + $1 + 6))"
}

# Starts a new cluster in $cluster. The logins of admin, in librdkafka's settings, are in its files password and certificate.
start_cluster() { # name, further settings of the nodes with @ID@ for the node's id
  local id
  stop_cluster
  cluster=$work/$1
  export MILLRACE_COMMAND_CONFIG=$cluster/admin.properties
  manage cluster start --secure --data "$cluster" --base-port "$first_port" --http-port $((first_port + 9))
  if [ $# -gt 1 ]; then
    stop_cluster
    for id in 1 2 3; do printf '%s\n' "${@:2}" | sed "s/@ID@/$id/" >>"$cluster/node-$id/server.properties"; done
    manage cluster start --data "$cluster"
  fi
  manage secure client admin --folder "$cluster"
  printf '%s\n' "bootstrap.servers=$(addresses 0)" security.protocol=SASL_SSL "ssl.ca.location=$cluster/ca.pem" \
    sasl.mechanism=SCRAM-SHA-512 sasl.username=admin \
    "sasl.password=$(sed -n 's/.*password="\(.*\)".*/\1/p' "$cluster/admin.properties")" >"$cluster/password"
  printf '%s\n' "bootstrap.servers=$(addresses 2)" security.protocol=SSL "ssl.ca.location=$cluster/ca.pem" \
    ssl.{certificate,key}.location="$cluster/clients/admin.pem" >"$cluster/certificate"
}

stop_cluster() {
  [ ! -d "$cluster" ] || manage cluster stop --data "$cluster"
}

manage() { # arguments of millrace
  "$millrace" "$@" >>"$work/commands.log" 2>&1 || { tail "$work/commands.log" >&2 && return 1; }
}
