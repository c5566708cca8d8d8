package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** Flags common to all server commands. Source: docs/protocol/command-line.md, Addresses and ports. */
final class ProcessFlags {
    private static final String PROFILING = "profiling flags; use jcmd and Flight Recorder";

    static final List<Flag> ALL = List.of(
            Flag.text(
                    "ip",
                    "",
                    "advertised host name or address; defaults to -ip.bind if that is a specific address,"
                            + " otherwise to the detected address"),
            Flag.text("ip.bind", "", "host name or address to listen on; defaults to -ip"),
            Flag.text(
                    "whiteList",
                    "",
                    "addresses and networks that are allowed to write, such as 10.0.0.0/8,127.0.0.1;"
                            + " empty allows all"),
            Flag.integer("metricsPort", 0, "port for the Prometheus /metrics endpoint; 0 disables it"),
            Flag.text("metricsIp", "", "listen address for the metrics port; defaults to -ip.bind, then -ip"),
            Flag.toggle("debug", false, "enable the profiling port").ignored(PROFILING),
            Flag.integer("debug.port", 6060, "profiling port").ignored(PROFILING),
            Flag.text("cpuprofile", "", "CPU profile output file").ignored(PROFILING),
            Flag.text("memprofile", "", "memory profile output file").ignored(PROFILING));

    private ProcessFlags() {}
}
