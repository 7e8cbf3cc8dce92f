package dev.millrace.cli.cluster;

import dev.millrace.cli.secure.SecureFolder;
import dev.millrace.server.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Owns the folder of a cluster on this machine: its layout, its lock, and a folder per node. */
record ClusterFolder(Path path) {

    private static final String LAYOUT = "cluster.properties";
    private static final String LOCK = "cluster.lock";

    Optional<ClusterLayout> layout() throws IOException {
        Path file = path.resolve(LAYOUT);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        var stored = new Properties();
        try {
            stored.load(new StringReader(Files.readString(file)));
            HttpPorts http = null;
            for (HttpPorts.Kind kind : HttpPorts.Kind.values()) {
                if (stored.containsKey(portKey(kind))) {
                    http = new HttpPorts(Integer.parseInt(stored.getProperty(portKey(kind))), kind);
                }
            }
            return Optional.of(new ClusterLayout(
                    Integer.parseInt(stored.getProperty("nodes", "")),
                    Integer.parseInt(stored.getProperty("base.port", "")),
                    http,
                    Boolean.parseBoolean(stored.getProperty("secure"))));
        } catch (IllegalArgumentException e) {
            throw new UserError(file + " is damaged: expected the lines nodes=NUMBER and base.port=PORT", e);
        }
    }

    private static String portKey(HttpPorts.Kind kind) {
        return kind.word() + ".port";
    }

    ClusterLayout requireLayout() throws IOException {
        return layout().orElseThrow(() -> new UserError(
                "no cluster in " + path + ": name its folder with --data, or run 'millrace cluster start'"));
    }

    /** Refuses a folder with other content. Call without a layout. */
    void requireUnused() throws IOException {
        if (Files.exists(path)) {
            try (Stream<Path> files = Files.list(path)) {
                if (files.anyMatch(file -> !file.endsWith(LOCK))) {
                    throw new UserError(path + " has files, but no cluster: name an empty or new folder with --data");
                }
            }
        }
    }

    SecureFolder secured() {
        return new SecureFolder(path);
    }

    /** Stores the layout of a new cluster, and makes the files of a secured one. */
    void store(ClusterLayout layout) throws IOException {
        if (layout().isEmpty()) {
            if (layout.secure()) {
                secured().create(layout.securedNodes(), SecureFolder.DAYS);
            }
            HttpPorts http = layout.http();
            String httpPort = http == null ? "" : portKey(http.kind()) + "=" + http.first() + "\n";
            Files.writeString(
                    path.resolve(LAYOUT),
                    "nodes=" + layout.nodes() + "\nbase.port=" + layout.basePort() + "\n" + httpPort
                            + (layout.secure() ? "secure=true\n" : ""));
        }
    }

    /** Excludes other commands until the result is closed. Creates the folder. */
    Closeable lock() throws IOException {
        Files.createDirectories(path);
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new UserError(
                    "another command is starting or stopping the cluster in " + path + ": wait for its end");
        }
        return channel;
    }

    LocalNode node(int id) {
        return new LocalNode(id, path.resolve("node-" + id));
    }
}
