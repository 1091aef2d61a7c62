# Starts one QEMU process, says which in the file "process", and ends. Session and namespaces are there already (Spawn, unshare): the first
# child of this shell is the first process of the new pid namespace.
# usage: launch.sh DIR UID JAIL PROCS_FILE... -- KERNEL INITRD {ro|rw|ro+lock|rw+lock PATH}... -- QEMU ARGUMENT...
# Descriptors 3 to 9 carry kernel, initrd and disks, so the VM's user needs no right on any path; taps come open, from 10 on.
# Every program that is started here delays every VM by two milliseconds: what the shell can do itself, it does.
set -eu
cd "$1"
uid=$2
jail=$3
shift 3

become_qemu() {
    while [ "$1" != -- ]; do
        echo 0 > "$1"
        shift
    done
    shift

    exec 3< "$1" 4< "$2"
    shift 2
    fd=5
    while [ "$1" != -- ]; do
        case $1 in
            ro*) eval "exec $fd< \"\$2\"" ;;
            rw*) eval "exec $fd<> \"\$2\"" ;;
        esac
        # The lock belongs to the open file, so it is QEMU's, for as long as that lives, whatever becomes of the agent.
        case $1 in
            *+lock) flock -x -w 1 "$fd" || { echo "disk is locked: descriptor $fd"; exit 75; } ;;
        esac
        fd=$((fd + 1))
        shift 2
    done
    shift

    if [ "$uid" = - ]; then
        exec "$@"
    fi

    mount --no-mtab --all --fstab mounts
    exec unshare --root "$jail" --wd /vm \
        setpriv --reuid "$uid" --regid "$uid" --clear-groups --no-new-privs --bounding-set=-all --inh-caps=-all "$@"
}

# The file is there before the process is: an agent that finds it empty waits for the rest.
: > process
become_qemu "$@" &
trap 'kill -KILL $!' EXIT # nobody would find it again
read -r stat < "/proc/$!/stat"
read -r host_boot < /proc/sys/kernel/random/boot_id
printf '%s\n%s\n' "$stat" "$host_boot" > process
trap - EXIT
