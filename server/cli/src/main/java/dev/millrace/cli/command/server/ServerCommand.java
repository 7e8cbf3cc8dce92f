package dev.millrace.cli.command.server;

import dev.millrace.cli.cluster.StartReport;
import dev.millrace.cli.cluster.StartReport.State;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.ErrorLine;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.PropertiesFile;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.SecretFiles;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import dev.millrace.server.logging.StopHook;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code millrace server}: runs a server in the foreground until SIGTERM. */
public final class ServerCommand extends Command {

    /** Time to close the remaining parts in order when the disk has failed. */
    private static final long ABANDON_MS = 2_000;

    public ServerCommand() {
        super(
                "server",
                "[FILE]",
                "Runs a node in the foreground: broker, Connect worker and HTTP, until SIGTERM. FILE has its properties; Apache"
                        + " Kafka's server.properties works as it is. Without one: a single node on 127.0.0.1:9092 with its data under"
                        + " ./data.");
    }

    @Override
    public Options options() {
        return new Options()
                .addOption(Command.repeated("override", "KEY=VALUE", "A setting that goes before the file."))
                .addOption(Command.valued(
                        "report-start",
                        "FOLDER",
                        "Used by cluster start: the folder for the files that tell how far the start is."));
    }

    @Override
    public int execute(Invocation invocation) throws UsageException, InterruptedException {
        Optional<StartReport> report =
                invocation.value("report-start").map(Path::of).map(StartReport::new);
        try {
            return serve(invocation, report);
        } catch (RuntimeException e) {
            report.ifPresent(to -> to.add(State.FAILED, String.join(" ", ErrorLine.lines(e))));
            throw e;
        }
    }

    private static int serve(Invocation invocation, Optional<StartReport> report)
            throws UsageException, InterruptedException {
        Path file = invocation.argument().map(Path::of).orElse(null);
        ServerConfig settings = ServerConfig.load(file, invocation.values("override"));
        for (String key : settings.workerKeysWithoutPrefix()) {
            invocation.progress("warning: " + key + " is ignored: write " + ServerConfig.CONNECT_PREFIX + key);
        }
        if (file != null) {
            SecretFiles.exposure(file, PropertiesFile.read(file))
                    .ifPresent(line -> invocation.progress("warning: " + line));
        }
        MillraceServer.auditLogFile(settings).ifPresent(Logs::auditTo);
        var stop = new ServerStop();
        var closed = new CountDownLatch(1);
        var failure = new AtomicReference<@Nullable String>();
        StopHook hook = StopHook.add(() -> {
            stop.stop();
            closed.countDown();
        });
        MillraceServer server = stop.start(settings, line -> report.ifPresent(to -> to.add(State.WAITING, line)))
                .orElse(null);
        if (server == null) {
            return 0;
        }
        invocation.out().println(readyLine(server, settings));
        server.consoleAddress().ifPresent(address -> invocation.out().println("console at " + address));
        invocation.out().flush();
        report.ifPresent(to -> to.add(State.READY, server.bootstrapServers()));
        server.failure().thenAccept(reason -> {
            failure.set(reason);
            closed.countDown();
        });
        closed.await();
        String reason = failure.get();
        if (reason == null) {
            return 0;
        }
        hook.remove();
        server.abandon(ABANDON_MS);
        throw new UserError(reason);
    }

    private static String readyLine(MillraceServer server, ServerConfig settings) {
        boolean controllerOnly = settings.roles().equals(Set.of(Role.CONTROLLER));
        return "millrace ready: " + (controllerOnly ? "controller " : "bootstrap ") + server.bootstrapServers()
                + server.httpAddress().map(address -> ", http " + address).orElse("")
                + server.schemasAddress().map(address -> ", schemas " + address).orElse("")
                + sinceLaunch();
    }

    /** Uses the launcher's clock, since asking the JVM for its start time loads its management classes. */
    private static String sinceLaunch() {
        Long launchedMs = Long.getLong("millrace.launched.ms");
        return launchedMs == null
                ? ""
                : String.format(Locale.ROOT, " (%.2f s)", (System.currentTimeMillis() - launchedMs) / 1000.0);
    }
}
