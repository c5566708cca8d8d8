package dev.kelpfs.shell;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** Flags and arguments that make each command contact a server. */
final class CommandLines {
    static final String FIRST_SERVER = "127.0.0.1:8080";
    static final String SECOND_SERVER = "127.0.0.1:8081";

    /** Commands that contact no server: they only sleep, print, or fail. */
    static final List<String> LOCAL_COMMANDS = List.of("sleep", "fs.pwd", "fs.meta.notify");

    static final Map<String, String> ALL = Map.ofEntries(
            entry("cluster.check", ""), entry("cluster.filers", ""), entry("cluster.forget", "-node=" + FIRST_SERVER), entry("cluster.ps", ""),
            entry("cluster.raft.add", "-id=10.0.0.3:9333"), entry("cluster.raft.ps", ""),
            entry("cluster.raft.remove", "-id=10.0.0.2:9333"), entry("cluster.raft.transferLeader", ""), entry("cluster.status", ""),
            entry("cluster.repairs", ""),
            entry("collection.delete", "-collection=pics -apply"), entry("collection.list", ""),
            entry("console.session.end", "-user=anna"), entry("console.session.list", ""),
            entry("ec.balance", "-apply"), entry("ec.check.replication", ""), entry("ec.decode", "-volumeId=9 -checkMinFreeSpace"),
            entry("ec.encode", "-volumeId=3 -force"), entry("ec.rebuild", "-apply"), entry("ec.scrub", ""),
            entry("ec.shard.unmount", "-volumeId=9 -shardId=3 -apply"),
            entry("fs.cat", "/a"), entry("fs.cd", "/a"), entry("fs.configure", ""), entry("fs.distributeChunks", "-path=/a"),
            entry("fs.du", "/a"), entry("fs.ls", "/a"), entry("fs.log.purge", ""), entry("fs.mergeVolumes", ""),
            entry("fs.meta.cat", "/a"), entry("fs.meta.changeVolumeId", "-fromVolumeId=3 -toVolumeId=4"),
            entry("fs.meta.load", "saved.meta"), entry("fs.meta.save", "-o=/dev/null /a"),
            entry("fs.mkdir", "/a"), entry("fs.mv", "/a /b"),
            entry("fs.rm", "/a"), entry("fs.tree", "/a"), entry("fs.verify", "/a"),
            entry("lock", ""), entry("unlock", ""),
            entry("remote.cache", "-dir=/a"), entry("remote.configure", ""), entry("remote.copy.local", "-dir=/a"),
            entry("remote.meta.sync", "-dir=/a"),
            entry("remote.mount", ""), entry("remote.mount.buckets", "-remote=c"),
            entry("remote.uncache", "-dir=/a"), entry("remote.unmount", "-dir=/a"),
            entry("s3.account.create", "-id=123456789012"), entry("s3.account.delete", "-id=123456789012"), entry("s3.account.list", ""),
            entry("s3.accesskey.create", "-user=anna"), entry("s3.accesskey.delete", "-user=anna -access_key=A"),
            entry("s3.accesskey.list", "-user=anna"), entry("s3.accesskey.rotate", "-user=anna -access_key=A"),
            entry("s3.anonymous.get", "-bucket=pics"), entry("s3.anonymous.list", ""),
            entry("s3.anonymous.set", "-bucket=pics -access=Read"),
            entry("s3.bucket.access", "-name=pics -user=anna"), entry("s3.versions.audit", ""),
            entry("s3.bucket.create", "-name=pics"), entry("s3.bucket.delete", "-name=pics"), entry("s3.bucket.list", ""),
            entry("s3.bucket.lock", "-name=pics"), entry("s3.bucket.owner", "-name=pics"), entry("s3.bucket.quota", "-name=pics"),
            entry("s3.bucket.quota.enforce", ""), entry("s3.bucket.versioning", "-name=pics"), entry("s3.circuitBreaker", ""),
            entry("s3.clean.uploads", ""), entry("s3.config.show", ""), entry("s3.configure", ""),
            entry("s3.events", ""), entry("s3.group.add-user", "-group=readers -user=anna"), entry("s3.group.create", "-name=readers"),
            entry("s3.group.delete", "-name=readers"), entry("s3.group.list", ""),
            entry("s3.group.remove-user", "-group=readers -user=anna"), entry("s3.group.show", "-name=readers"),
            entry("s3.iam.export", "-file=/dev/null"), entry("s3.iam.import", "-file=EMPTY -apply"),
            entry("s3.policy", "-list"), entry("s3.policy.attach", "-policy=read -user=anna"),
            entry("s3.policy.detach", "-policy=read -user=anna"),
            entry("s3.serviceaccount.create", "-user=anna"), entry("s3.serviceaccount.delete", "-id=sa"),
            entry("s3.serviceaccount.list", ""), entry("s3.serviceaccount.show", "-id=sa"),
            entry("s3.user.create", "-name=anna"), entry("s3.user.delete", "-name=anna"), entry("s3.user.disable", "-name=anna"),
            entry("s3.user.enable", "-name=anna"), entry("s3.user.list", ""), entry("s3.user.provision", "-name=web -bucket=pics"),
            entry("s3.user.show", "-name=anna"),
            entry("volume.balance", "-apply"), entry("volume.check.disk", ""),
            entry("volume.configure.replication", "-volumeId=3 -replication=001"),
            entry("volume.copy", "-source=" + FIRST_SERVER + " -target=" + SECOND_SERVER + " -volumeId=3"),
            entry("volume.delete", "-node=" + FIRST_SERVER + " -volumeId=3"), entry("volume.deleteEmpty", "-quietFor=1s -apply"),
            entry("volume.fix.replication", "-apply -retry=0"), entry("volume.fsck", ""), entry("volume.grow", "-collection=pics"),
            entry("volume.list", ""), entry("volume.mark", "-node=" + FIRST_SERVER + " -volumeId=3 -readonly"),
            entry("volume.merge", "-volumeId=4"), entry("volume.mount", "-node=" + FIRST_SERVER + " -volumeId=3"),
            entry("volume.move", "-source=" + FIRST_SERVER + " -target=" + SECOND_SERVER + " -volumeId=3"), entry("volume.scrub", ""),
            entry("volume.unmount", "-node=" + FIRST_SERVER + " -volumeId=3"), entry("volume.vacuum", ""), entry("volume.vacuum.disable", ""),
            entry("volume.vacuum.enable", ""),
            entry("volumeServer.evacuate", "-node=" + FIRST_SERVER + " -apply"), entry("volumeServer.leave", "-node=" + FIRST_SERVER + " -apply"),
            entry("volumeServer.state", ""));

    private CommandLines() {}
}
