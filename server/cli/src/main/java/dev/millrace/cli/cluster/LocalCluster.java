package dev.millrace.cli.cluster;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.access.LoginFile;
import dev.millrace.server.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts and stops the nodes of a cluster on this machine. Never removes data. */
public final class LocalCluster {

    private static final long POLL_MS = 50;
    private static final long STOP_SECONDS_MAX = 60;

    private final ClusterFolder folder;
    private final Consumer<String> progress;

    public LocalCluster(Path folder, Consumer<String> progress) {
        this.folder = new ClusterFolder(folder.toAbsolutePath().normalize());
        this.progress = progress;
    }

    /**
     * Starts the nodes that don't run, and waits until they are ready.
     *
     * @param nodes null for the number of the existing cluster, or the default
     * @param basePort null for the port of the existing cluster, or the default
     * @param http null for those of the existing cluster, or the default
     * @param secure whether a new cluster is secured; an existing one stays as it is
     */
    public Report start(
            Path launcher,
            @Nullable Integer nodes,
            @Nullable Integer basePort,
            @Nullable HttpPorts http,
            boolean secure)
            throws IOException, InterruptedException {
        if (folder.layout().isEmpty()) {
            // The lock creates the folder, and a refused start must leave none.
            folder.requireUnused();
            startable(layout(nodes, basePort, http, secure));
        }
        Closeable lock = folder.lock();
        try (lock) {
            ClusterLayout layout = layout(nodes, basePort, http, secure);
            List<LocalNode> stopped = startable(layout);
            folder.store(layout);
            for (LocalNode node : stopped) {
                progress.accept("starting node " + node.id());
                node.launch(launcher, layout.settings(node.id()));
            }
            new StartWatch(progress).awaitReady(stopped);
            return report(layout);
        }
    }

    private ClusterLayout layout(
            @Nullable Integer nodes, @Nullable Integer basePort, @Nullable HttpPorts http, boolean secure)
            throws IOException {
        Optional<ClusterLayout> stored = folder.layout();
        ClusterLayout known = stored.orElse(ClusterLayout.DEFAULT);
        if (stored.isPresent() && secure && !known.secure()) {
            throw new UserError("--secure is for a new cluster, and the one in " + folder.path()
                    + " is open: name another folder with --data");
        }
        var wanted = new ClusterLayout(
                nodes == null ? known.nodes() : nodes,
                basePort == null ? known.basePort() : basePort,
                http == null ? known.http() : http,
                secure || known.secure());
        if (stored.isPresent() && http != null && !http.equals(known.http())) {
            throw new UserError(http.option() + " is for a new cluster: in the server.properties of each node in "
                    + folder.path() + ", " + http.remedy());
        }
        if (stored.isPresent() && !wanted.equals(known)) {
            throw new UserError("the cluster in " + folder.path() + " has -n " + known.nodes() + " and --base-port "
                    + known.basePort() + ": keep them, or name another folder with --data");
        }
        return stored.isEmpty() && http == null
                ? wanted.withDefaultHttp(port -> obstacle(port).isEmpty())
                : wanted;
    }

    /** Returns the stopped nodes, and checks their ports. */
    private List<LocalNode> startable(ClusterLayout layout) throws IOException {
        List<LocalNode> stopped = new ArrayList<>();
        for (int id : layout.ids()) {
            if (folder.node(id).process().isEmpty()) {
                layout.ports(id).forEach(port -> requireFree(id, port, "--base-port"));
                HttpPorts http = layout.http();
                if (http != null) {
                    requireFree(id, http.of(id), http.option());
                }
                stopped.add(folder.node(id));
            }
        }
        return stopped;
    }

    private static void requireFree(int id, int port, String option) {
        obstacle(port).ifPresent(cause -> {
            throw new UserError(
                    "port " + port + " of node " + id + " can't be used (" + cause.getMessage()
                            + "): free it, or give a new cluster another " + option,
                    cause);
        });
    }

    /** Returns why a node could not listen on the port; nothing if it is free. */
    private static Optional<IOException> obstacle(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    /** Stops one node, or all for null, and waits for their end. */
    public Report stop(@Nullable Integer only) throws IOException, InterruptedException {
        ClusterLayout layout = folder.requireLayout();
        if (only != null && !layout.ids().contains(only)) {
            throw new UserError("the cluster has no node " + only + ": expected 1 to " + layout.nodes());
        }
        List<Integer> ids = only == null ? layout.ids() : List.of(only);
        Closeable lock = folder.lock();
        try (lock) {
            // The voters stop last, because a handover needs the quorum.
            stopTogether(ids.stream()
                    .filter(id -> !layout.isVoter(id))
                    .map(folder::node)
                    .toList());
            stopTogether(ids.stream().filter(layout::isVoter).map(folder::node).toList());
            return report(layout);
        }
    }

    private void stopTogether(List<LocalNode> nodes) throws IOException, InterruptedException {
        for (LocalNode node : nodes) {
            node.process().ifPresent(process -> {
                progress.accept("stopping node " + node.id());
                process.destroy();
            });
        }
        long startNs = System.nanoTime();
        for (LocalNode node : nodes) {
            for (var process = node.process(); process.isPresent(); process = node.process()) {
                if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(STOP_SECONDS_MAX)) {
                    throw new UserError("node " + node.id() + " still runs after " + STOP_SECONDS_MAX + " s: see "
                            + node.log() + ", or end it with 'kill -9 "
                            + process.get().pid() + "'");
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    public boolean exists() throws IOException {
        return folder.layout().isPresent();
    }

    /** Returns the running nodes; for a secured cluster, with the login of its administrator. */
    public BrokerAccess access() throws IOException {
        ClusterLayout layout = folder.requireLayout();
        String running = report(layout).nodes().stream()
                .filter(node -> node.pid() != null)
                .map(LocalReport.Member::address)
                .collect(Collectors.joining(","));
        if (running.isEmpty()) {
            throw new UserError("the cluster in " + folder.path() + " is stopped: run 'millrace cluster start'");
        }
        return layout.secure()
                ? LoginFile.read(folder.secured().adminFile()).brokers(running)
                : BrokerAccess.of(running);
    }

    private LocalReport report(ClusterLayout layout) throws IOException {
        List<LocalReport.Member> members = new ArrayList<>();
        for (int id : layout.ids()) {
            LocalNode node = folder.node(id);
            members.add(new LocalReport.Member(
                    id,
                    layout.address(id),
                    layout.url(id),
                    node.process().map(ProcessHandle::pid).orElse(null),
                    node.log().toString()));
        }
        return new LocalReport(
                folder.path().toString(),
                layout.bootstrapServers(),
                layout.urls(HttpPorts.Kind.WORKERS, HttpPorts.Kind.SCHEMAS),
                layout.urls(HttpPorts.Kind.WORKERS),
                layout.secure() ? folder.secured().adminFile().toString() : null,
                members);
    }
}
