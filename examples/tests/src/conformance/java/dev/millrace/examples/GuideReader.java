package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows pages of the guide, as a user would. A block of type {@code sh} has commands, and the next block has the output of the last one.
 * If the text before another block ends with a file's name and a colon, the block is that file, or with the type {@code diff} its change.
 * The remaining blocks are excerpts, or need other machines.
 */
final class GuideReader {

    private record Block(String textBefore, String type, String content) {}

    private static final Pattern BLOCK = Pattern.compile("(?ms)(.*?)^```(\\w*)\n(.*?)^```$");
    private static final Pattern FILE = Pattern.compile("(This is )?`([^`]+)`:\\s*\\z");
    private static final Pattern EXPORT = Pattern.compile("export (\\w+)=\\$PWD/(.*)");
    private static final Pattern READY = Pattern.compile("bootstrap (\\S+), http (\\S+) ");

    private static final Pattern STORES = Pattern.compile("  largest stores .*\n[ -]+\n((?:  \\S+-changelog .*\n)+)");

    /** The working folder in the outputs on the pages. */
    private static final String FOLDER = "/srv/demo";

    /** Commands whose output depends on the progress of a deployed pipeline. */
    private static final Pattern OBSERVER = Pattern.compile("millrace (describe|dlq list) .*|sqlite3 .*\"SELECT .*");

    /** Commands that show their progress on standard error. */
    private static final Pattern OPERATION = Pattern.compile("millrace ((verify|dlq replay) .*|.* --(yes|verify))");

    /** Commands with a table whose width depends on a path, a process id or an offset. */
    private static final Pattern VARYING_WIDTH = Pattern.compile("millrace (cluster|dlq list) .*");

    private final Terminal terminal;
    private String serverOptions = "";

    GuideReader(Terminal terminal) {
        this.terminal = terminal;
        terminal.export("PATH", terminal.resolve("bin") + ":" + System.getenv("PATH"));
    }

    void follow(String page) throws IOException {
        List<Block> blocks = BLOCK.matcher(Files.readString(Path.of("../../docs/guide", page)))
                .results()
                .map(block -> new Block(block.group(1), block.group(2), block.group(3)))
                .toList();
        assertThat(blocks).extracting(Block::type).contains("sh");

        for (var rest = blocks.iterator(); rest.hasNext(); ) {
            Block block = rest.next();
            Matcher file = FILE.matcher(block.textBefore());
            if (block.type().equals("sh")) {
                run(block.content().lines().toList(), rest.next());
            } else if (!file.find()) {
                assertThat(block.type()).as(block.content()).isNotIn("diff", "text");
            } else if (file.group(1) != null) {
                assertThat(terminal.resolve(file.group(2))).content().contains(block.content());
            } else if (block.type().equals("diff")) {
                patch(terminal.resolve(file.group(2)), block.content());
            } else {
                save(terminal.resolve(file.group(2)), block.content());
            }
        }
    }

    /** Starts a server for the later commands, and returns its output. */
    String startServer(String command) throws IOException {
        Command server = terminal.start(command);
        server.awaitResult(() -> assertThat(server.printed()).containsPattern("console at .*\n"));
        Matcher ready = READY.matcher(server.printed());
        assertThat(ready.find()).as(server.printed()).isTrue();
        // A secured server's addresses are in its login file.
        if (ready.group(2).startsWith("http:")) {
            terminal.export("MILLRACE_URL", ready.group(2));
            serverOptions = " --bootstrap-servers " + ready.group(1) + " --schema-registry-url " + ready.group(2);
        }
        return server.printed();
    }

    private void run(List<String> commands, Block output) throws IOException {
        String last = commands.get(commands.size() - 1);
        assertThat(output.type()).as("the block after %s", last).isEqualTo("text");
        for (String command : commands.subList(0, commands.size() - 1)) {
            Matcher export = EXPORT.matcher(command);
            if (export.matches()) {
                terminal.export(
                        export.group(1), terminal.resolve(export.group(2)).toString());
            } else {
                assertThat(terminal.run(adapted(command))).as(command).isEmpty();
            }
        }
        String expected = stable(last, output.content());
        if (last.startsWith("millrace server")) {
            assertThat(stable(last, startServer(last))).contains(expected);
        } else if (OBSERVER.matcher(last).matches()) {
            await().untilAsserted(() -> assertPrints(last, expected));
        } else {
            assertPrints(last, expected);
        }
    }

    private void assertPrints(String command, String expected) throws IOException {
        // The nodes of a cluster need the launcher's environment.
        String output = command.startsWith("millrace cluster start")
                ? terminal.launch(adapted(command))
                : terminal.run(expected.contains("--repair mends") ? 1 : 0, adapted(command));
        assertThat(stable(command, output)).as(command).isEqualTo(expected);
    }

    /** Gives a command free ports, and the patience for a busy machine. */
    private String adapted(String command) {
        String line = command;
        if (command.startsWith("sqlite3 ")) {
            line = command.replaceFirst(" ", " -cmd '.timeout 60000' ");
        } else if (command.startsWith("millrace query ")) {
            line = command + serverOptions;
        } else if (command.equals("millrace secure init")) {
            int port = FreePorts.firstOf(4);
            line = command + " --base-port " + port + " --http-port " + (port + 3);
        } else if (command.startsWith("millrace cluster start")) {
            int port = FreePorts.firstOf(9);
            line = command.replace("8083", String.valueOf(port + 6)) + " --base-port " + port;
        }
        return OPERATION.matcher(command).matches() ? line + " 2>>progress.log" : line;
    }

    /** Returns an output without lines of progress, times, ports, process ids, the order of nodes and the working folder. */
    private String stable(String command, String output) throws IOException {
        String text = withoutSizesOfStores(withoutIntermediateResults(output))
                .replace(terminal.resolve("").toRealPath().toString(), FOLDER)
                .replaceAll("(?m)^(waiting for .*|node \\d: Waiting to .*|uploading .*|Fetching .*|.* · .*)\n", "")
                .replaceAll("\\b\\d+\\.\\d+ s\\b|\\b[\\d-]{10}T[\\d:.]+Z", "TIME")
                .replaceAll("(127\\.0\\.0\\.1|localhost):\\d+( +\\d+\\b)?", "ADDRESS")
                .replaceAll("node \\d is ready", "node N is ready")
                .replaceAll("copy-\\p{XDigit}+", "COPY");
        return VARYING_WIDTH.matcher(command).matches() ? text.replaceAll("([ -])\\1+", "$1") : text;
    }

    /** A changelog grows with each commit, so the sizes of stores, and their order, depend on the machine's speed. */
    private static String withoutSizesOfStores(String output) {
        return STORES.matcher(output)
                .replaceAll(table -> table.group(1)
                        .lines()
                        .map(row -> row.replaceFirst(" +[\\d.]+ k?B +", " SIZE "))
                        .sorted()
                        .collect(Collectors.joining("\n", "  largest stores\n", "\n")));
    }

    /** The query of the pipeline {@code sales} writes its results at each commit, so their number depends on the machine's speed. */
    private static String withoutIntermediateResults(String output) {
        return output.replaceAll("(?m)^(  totals: .* processed,) \\d+", "$1 N")
                .replaceAll("(?m)^  report: \\d+ records? written, \\d+", "  report: N")
                .replaceAll("(sales-report +sink +RUNNING +1 RUNNING) +\\d+", "$1 N")
                .replaceAll("offset \\d+", "offset N");
    }

    private static void save(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private static void patch(Path file, String diff) throws IOException {
        String before = side(diff, "+");
        String content = Files.readString(file);
        assertThat(content).containsOnlyOnce(before);
        Files.writeString(file, content.replace(before, side(diff, "-")));
    }

    private static String side(String diff, String otherMark) {
        return diff.lines()
                .filter(line -> !line.startsWith(otherMark))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }
}
