# One server on host 1, container nodes and edges on hosts 2 to 4, and outside services on host 5.
# shellcheck shell=bash disable=SC2034 # the libraries read the variables

hosts_count=5
hosts_ipv4=yes
services_host=5
agent_flags=(--driver container --allow-weak-isolation)
