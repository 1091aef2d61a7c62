# services.vt.{server,agent,edge}. The options below settings are the keys of the roles' configuration files.
{ config, lib, pkgs, ... }:
let
  inherit (lib) mkEnableOption mkIf mkMerge mkOption types;
  cfg = config.services.vt;

  withDefault = type: default: description: mkOption { inherit type default description; };
  optional = type: withDefault (types.nullOr type) null;
  flag = withDefault types.bool false;
  list = withDefault (types.listOf types.str) [ ];
  dataDir = role: withDefault types.str "/var/lib/vt/${role}" "Data directory.";
  servers = list "gRPC addresses of the servers, as HOST:PORT.";
  challengeDir = optional types.str "Directory through which an edge serves the ACME challenges of a server on its host: /run/vt-acme.";

  settings = {
    server = {
      data_dir = dataDir "server";
      listen = withDefault types.str "[::]:8440" "Address of the HTTP API.";
      grpc_listen = withDefault types.str "[::]:8441" "Address of the gRPC API.";
      raft_listen = optional types.str "Address for the other servers in Raft mode.";
      advertise = optional types.str "Address at which other machines reach this server.";
      mode = optional (types.enum [ "direct" "raft" ]) "Whether the event log is replicated.";
      postgres_url = optional types.str "External PostgreSQL database, without a password.";
      overlay_prefix = optional types.str "IPv6 prefix of a new cluster.";
      plain_registries = optional types.commas "Registries to contact without TLS.";
      private_registries = optional types.commas "Registries that may have private addresses.";
      domain = optional types.str "Public DNS name of the API.";
      acme = flag "Obtain the domain's certificate by ACME.";
      acme_challenge_dir = challengeDir;
      # Strings, because a path would copy the key into the world-readable store.
      tls_cert = optional types.str "File with the domain's certificate chain.";
      tls_key = optional types.str "File with the domain's private key.";
    };
    agent = {
      data_dir = dataDir "agent";
      run_dir = withDefault types.str "/run/vt" "Directory for sockets and secret files.";
      kernel_bundle = withDefault types.str "${cfg.package}/lib/vt/kernels/current" "Directory with the guest kernel.";
      server = servers;
      driver = withDefault (types.listOf (types.enum [ "firecracker" "qemu" "container" "sim" ])) [ ] "Drivers for new VMs.";
      allow_emulation = flag "Allow guests to run without KVM.";
      allow_weak_isolation = flag "Allow containers.";
      overlay_device = optional types.str "Interface name of the overlay network.";
      stop_vms_on_exit = flag "Stop all VMs when the agent exits.";
      metrics_listen = optional types.str "Address for Prometheus metrics.";
      pool = list "Storage pools, as NAME=dir:/PATH.";
      standby = list "Warm pools of standby VMs, such as memory=256Mi,count=2.";
    };
    edge = {
      data_dir = dataDir "edge";
      server = servers;
      listen_address = optional types.str "IP address to listen on.";
      admin_listen = optional types.str "Address for status, health checks and metrics.";
      accept_proxy_from = list "CIDR blocks of trusted proxies.";
      probe = flag "Probe backends at all times.";
      unready_seconds = optional types.ints.unsigned "Seconds to report not ready before draining.";
      drain_seconds = optional types.ints.unsigned "Seconds that open connections may continue during a drain.";
      no_client_limits = flag "Do not limit connections per client.";
      no_access_log = flag "Do not log connections and requests.";
      cut_addresses = flag "Log only the prefix of each client address.";
      acme_challenge_dir = challengeDir;
    };
  };

  roles = builtins.mapAttrs (role: options: { enable = mkEnableOption "the vt ${role}"; settings = options; }) settings;

  configFile = role: (pkgs.formats.toml { }).generate "vt-${role}.toml" (lib.filterAttrs (_: value: value != null) cfg.${role}.settings);

  # The units, with their hardening, are those of the package. These drop-ins replace their paths.
  service = role: path: overrides: {
    inherit path;
    wantedBy = [ "multi-user.target" ];
    restartTriggers = [ (configFile role) ];
    serviceConfig = { ExecStart = [ "" "${cfg.package}/bin/vt ${role} run --config /etc/vt/${role}.toml" ]; } // overrides;
  };

  user = role: {
    users."vt-${role}" = { isSystemUser = true; group = "vt-${role}"; home = "/var/lib/vt/${role}"; };
    groups."vt-${role}" = { };
  };

  units = pkgs.runCommand "vt-units" { } "install -Dm644 -t $out/lib/systemd/system ${cfg.package}/lib/vt/share/systemd/*.service";
  agentPath = with pkgs; [ bash crun e2fsprogs iproute2 iptables nftables procps qemu restic squashfs-tools-ng tayga util-linux wireguard-tools ];
  startEdge = [ "" "${cfg.package}/lib/vt/libexec/start-edge /etc/vt/edge.toml /run/vt-edge/pid" ];
  hasPassword = url: url != null && builtins.match ".*(://[^/@]*:[^/@]*@|password=).*" url != null;
in
{
  options.services.vt = {
    package = mkOption { type = types.package; description = "The vt package; see package.nix."; };
  } // roles // {
    edge = roles.edge // { openFirewall = flag "Open ports 80 and 443, and UDP port 53 for the DNS challenge of a wildcard certificate."; };
  };

  config = mkMerge [
    (mkIf (cfg.server.enable || cfg.agent.enable || cfg.edge.enable) {
      environment.systemPackages = [ cfg.package ];
      systemd.packages = [ units ];
    })
    (mkIf cfg.server.enable {
      assertions = [{
        assertion = !hasPassword cfg.server.settings.postgres_url;
        message = "services.vt.server.settings.postgres_url contains a password, which every user could read in the Nix store";
      }];
      users = user "server";
      networking.firewall.allowedUDPPorts = [ 7403 7404 ];
      environment.etc."vt/server.toml".source = configFile "server";
      systemd.tmpfiles.rules = [
        "d /run/vt-acme 0755 vt-server vt-server"
        # The server looks for PostgreSQL where Debian installs it.
        "L+ /usr/lib/postgresql/${pkgs.postgresql.psqlSchema} - - - - ${pkgs.postgresql}"
      ];
      systemd.services.vt-server = service "server" (with pkgs; [ ansible bash bubblewrap openssh restic util-linux ]) { };
    })
    (mkIf cfg.agent.enable {
      assertions = [{
        assertion = cfg.agent.settings.server != [ ];
        message = "services.vt.agent.settings.server must list at least one server";
      }];
      boot.kernelModules = [ "loop" "overlay" "squashfs" "tun" "veth" "vxlan" "wireguard" ];
      networking.firewall.allowedUDPPorts = [ 7403 7404 51820 ];
      networking.firewall.allowedTCPPorts = [ 7410 ];
      environment.etc."vt/agent.toml".source = configFile "agent";
      systemd.services.vt-agent = service "agent" agentPath { };
      systemd.services.vt-vms = {
        path = agentPath;
        # A new package must not stop the VMs.
        restartIfChanged = false;
        serviceConfig.ExecStop = [ "" "${cfg.package}/bin/vt agent stop-vms --config /etc/vt/agent.toml" ];
      };
    })
    (mkIf cfg.edge.enable {
      assertions = [{
        assertion = cfg.agent.enable && cfg.edge.settings.server != [ ];
        message = "services.vt.edge needs services.vt.agent on the same machine, and at least one server";
      }];
      users = user "edge";
      environment.etc."vt/edge.toml".source = configFile "edge";
      systemd.tmpfiles.rules = [ "d /var/lib/vt/edge 0700 vt-edge vt-edge" ];
      systemd.services.vt-edge = service "edge" [ pkgs.bash ] { ExecStart = startEdge; ExecReload = startEdge; } // {
        # A reload starts the new package with the new settings, and keeps the ports open.
        reloadIfChanged = true;
      };
    })
    (mkIf (cfg.edge.enable && cfg.edge.openFirewall) {
      networking.firewall.allowedTCPPorts = [ 80 443 ];
      networking.firewall.allowedUDPPorts = [ 53 ];
    })
  ];
}
