# Evaluates the NixOS module without nixpkgs. The stand-in library applies defaults and checks types, but merges nothing.
let
  inherit (builtins) all attrNames concatMap elem filter isAttrs isBool isInt isList isString mapAttrs removeAttrs;
  lib = {
    mkOption = option: option // { isOption = true; };
    mkEnableOption = description: lib.mkOption { inherit description; type = isBool; default = false; };
    mkIf = condition: content: if condition then content else { };
    mkMerge = parts: parts;
    filterAttrs = keep: set: removeAttrs set (filter (name: !keep name set.${name}) (attrNames set));
    types = {
      bool = isBool;
      str = isString;
      commas = isString;
      package = isString;
      ints.unsigned = value: isInt value && value >= 0;
      enum = values: value: elem value values;
      nullOr = type: value: value == null || type value;
      listOf = type: value: isList value && all type value;
    };
  };
  programs = [ "ansible" "bash" "bubblewrap" "crun" "e2fsprogs" "iproute2" "iptables" "nftables" "openssh" "procps" "qemu" "restic"
    "squashfs-tools-ng" "tayga" "util-linux" "wireguard-tools" ];
  pkgs = builtins.listToAttrs (map (name: { inherit name; value = name; }) programs) // {
    formats.toml = _: { generate = _: settings: settings; };
    postgresql = { outPath = "/postgresql"; psqlSchema = "17"; };
    runCommand = name: _: _: name;
  };

  resolve = options: given:
    assert all (name: options ? ${name}) (attrNames given);
    mapAttrs (name: option:
      if option ? isOption
      then let value = given.${name} or option.default; in assert option.type value; value
      else resolve option (given.${name} or { })) options;

  evaluate = given:
    let
      module = import ../../distribution/packaging/nixos/module.nix { inherit config lib pkgs; };
      config.services.vt = resolve module.options.services.vt ({ package = "/vt"; } // given);
    in module.config;
  failed = parts: filter (each: !each.assertion) (concatMap (part: part.assertions or [ ]) parts);

  # Sets every optional key, except the two that exclude acme.
  parts = evaluate {
    server.enable = true;
    server.settings = {
      raft_listen = "[::]:8442"; advertise = "192.0.2.1"; mode = "raft"; postgres_url = "postgresql://vt@db/vt";
      overlay_prefix = "fd12:3456:789a::/48"; plain_registries = "a:5000"; private_registries = "b:5000";
      domain = "vt.example.com"; acme = true; acme_challenge_dir = "/run/vt-acme";
    };
    agent.enable = true;
    agent.settings = { server = [ "192.0.2.1:8441" ]; driver = [ "qemu" ]; overlay_device = "vtwg1"; };
    edge.enable = true;
    edge.openFirewall = true;
    edge.settings = {
      server = [ "192.0.2.1:8441" ]; listen_address = "::"; admin_listen = "127.0.0.1:9090"; unready_seconds = 5; drain_seconds = 30;
      acme_challenge_dir = "/run/vt-acme";
    };
  };
  file = role: builtins.head (filter isAttrs (map (part: part.environment.etc."vt/${role}.toml".source or null) parts));
in
{
  inherit parts;
  settings = { server = file "server"; agent = file "agent"; edge = file "edge"; };
  opensDns = elem 53 (concatMap (part: part.networking.firewall.allowedUDPPorts or [ ]) parts);
  reloadsEdge = builtins.any (part: part.systemd.services.vt-edge.reloadIfChanged or false) parts;
  failedAssertions = failed parts;
  refusesPassword = failed (evaluate { server = { enable = true; settings.postgres_url = "postgresql://vt:secret@db/vt"; }; }) != [ ];
}
