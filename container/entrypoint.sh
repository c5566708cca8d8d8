#!/bin/sh
# Starts a Kelp component in a container: the first argument selects it, the rest are its flags. Data is in /data.
set -eu

# Tests whether a flag is among the arguments: has -max "$@"
has() {
    flag=$1
    shift
    for argument in "$@"; do
        case $argument in "$flag" | "$flag="* | "-$flag" | "-$flag="*) return 0 ;; esac
    done
    return 1
}

# Without arguments, only S3, its catalog and the console are reachable from outside. All require the access key.
[ $# != 0 ] || set -- mini -protect=on -ip=localhost -s3.ip.bind=0.0.0.0 -admin.ip.bind=0.0.0.0 -admin.loginLink=false
part=$1
shift
case $part in
    master) exec weed -logtostderr=true master -mdir=/data -volumeSizeLimitMB=1024 "$@" ;;
    volume)
        has -max "$@" || set -- -max=0 "$@"
        exec weed -logtostderr=true volume -dir=/data "$@"
        ;;
    minio) exec weed "$@" ;;
    server)
        # A command that was written for MinIO goes to weed unchanged, which then prints its equivalent.
        case ${1:--} in [!-]*) exec weed server "$@" ;; esac
        if has -address "$@" || has -console-address "$@"; then exec weed server "$@"; fi
        has -volume.max "$@" || set -- -volume.max=0 "$@"
        exec weed -logtostderr=true server -dir=/data -master.volumeSizeLimitMB=1024 "$@"
        ;;
    mini)
        has -dir "$@" || set -- -dir=/data "$@"
        # Container ports must be reachable from outside.
        has -ip.bind "$@" || has -ip "$@" || set -- -ip.bind=0.0.0.0 "$@"
        exec weed -logtostderr=true mini "$@"
        ;;
    filer) exec weed -logtostderr=true filer "$@" ;;
    s3)
        exec weed -logtostderr=true s3 "-domainName=${S3_DOMAIN_NAME:-}" "-key.file=${S3_KEY_FILE:-}" "-cert.file=${S3_CERT_FILE:-}" "$@"
        ;;
    shell)
        printf '%s\n' "$*" | weed shell "-cluster=${SHELL_CLUSTER:-}" "-filer=${SHELL_FILER:-}" "-filerGroup=${SHELL_FILER_GROUP:-}" \
            "-master=${SHELL_MASTER:-}" "-options=${SHELL_OPTIONS:-}"
        ;;
    *) exec weed "$part" "$@" ;;
esac
