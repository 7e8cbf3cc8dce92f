package dev.millrace.cli.cluster;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Owns the folder and the detached process of one node. */
record LocalNode(int id, Path folder) {

    /** Job control gives the node its own process group, which Ctrl-C in the terminal does not reach. */
    private static final String DETACH = "set -m; nohup \"$@\" >>server.log 2>&1 </dev/null & echo $!";

    private static final Pattern NOTE = Pattern.compile("(?<pid>\\d{1,18})\n(?<start>.+)\n(?<position>\\d{1,18})\n");
    private static final int START_OUTPUT_BYTES_MAX = 1 << 20;

    /** @param logPosition the size of the log before this launch */
    private record Launch(ProcessIdentity process, long logPosition) {}

    Path log() {
        return folder.resolve("server.log");
    }

    StartReport startReport() {
        return new StartReport(folder);
    }

    private Path pidFile() {
        return folder.resolve("server.pid");
    }

    /** Starts the process. An existing settings file stays as it is. */
    void launch(Path launcher, String settings) throws IOException, InterruptedException {
        Path file = Files.createDirectories(folder).resolve("server.properties");
        if (!Files.exists(file)) {
            Files.writeString(file, settings);
        }
        long logPosition =
                Files.size(Files.writeString(log(), "", StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        startReport().clear();
        String report = "--report-start=" + folder;
        Process shell = new ProcessBuilder(
                        "bash", "-c", DETACH, "bash", launcher.toString(), "server", file.toString(), report)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
        String pid = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (shell.waitFor() != 0) {
            throw new UserError("node " + id + " can't be launched: see " + log());
        }
        String startTime = ProcessIdentity.of(Long.parseLong(pid))
                .map(ProcessIdentity::startTime)
                .orElse("ended");
        Files.writeString(pidFile(), pid + "\n" + startTime + "\n" + logPosition + "\n");
    }

    /** Returns the process if it runs. */
    Optional<ProcessHandle> process() throws IOException {
        Optional<Launch> launch = lastLaunch();
        return launch.isEmpty() ? Optional.empty() : launch.get().process().find();
    }

    /** Returns the first complete lines since the last launch. */
    List<String> startOutput() throws IOException {
        try (FileChannel channel = FileChannel.open(log())) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(channel.size(), START_OUTPUT_BYTES_MAX));
            channel.read(bytes, lastLaunch().map(Launch::logPosition).orElse(0L));
            String text = StandardCharsets.UTF_8.decode(bytes.flip()).toString();
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        }
    }

    private Optional<Launch> lastLaunch() throws IOException {
        Matcher note = NOTE.matcher(Files.exists(pidFile()) ? Files.readString(pidFile()) : "");
        return note.matches()
                ? Optional.of(new Launch(
                        new ProcessIdentity(Long.parseLong(note.group("pid")), note.group("start")),
                        Long.parseLong(note.group("position"))))
                : Optional.empty();
    }
}
