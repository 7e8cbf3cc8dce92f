package dev.millrace.cli.command.plugin;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.plugin.Coordinates;
import dev.millrace.cli.plugin.Installer;
import dev.millrace.cli.plugin.Installer.OtherVersions;
import dev.millrace.cli.plugin.IsolatedResolver;
import dev.millrace.cli.plugin.PluginFolder;
import dev.millrace.cli.plugin.Resolver;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace plugin install}: installs a plugin from a Maven repository. */
public final class PluginInstallCommand extends ResultCommand {

    public PluginInstallCommand() {
        super(
                "plugin install",
                "GROUP:ARTIFACT:VERSION",
                "Downloads a Connect plugin or a JDBC driver with its dependencies from a Maven repository, checks their"
                        + " checksums, and installs them.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.repeated(
                        "repository",
                        "URL",
                        "A repository's URL or folder, ID::URL for a login in Maven's settings, or central."
                                + " Default: Maven Central, and the repositories of the settings."))
                .addOption(Command.valued(
                        "settings",
                        "FILE",
                        "Maven's settings, with mirrors, proxies and logins. Default: ~/.m2/settings.xml."))
                .addOption(
                        Command.valued(
                                "to",
                                "FOLDER",
                                "The folder for the plugin's folder, as in connect.plugin.path. Default: a folder that all commands search."))
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.flag("replace", "Remove the artifact's other versions from that folder."))
                        .addOption(Command.flag(
                                "keep", "Keep them. The highest version runs, unless a config requires another.")));
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        Resolver.Request request = request(invocation);
        Path searched = absolute(System.getProperty("millrace.plugin.folder", "plugins"));
        Path target = invocation.value("to").map(PluginInstallCommand::absolute).orElse(searched);
        OtherVersions others = invocation.has("replace")
                ? OtherVersions.REPLACE
                : invocation.has("keep") ? OtherVersions.KEEP : OtherVersions.REFUSE;
        var resolver = new IsolatedResolver();
        Installer.Outcome outcome;
        try {
            outcome = new Installer(resolver, new PluginFolder(target), invocation::progress).install(request, others);
        } catch (IOException e) {
            throw new UserError(
                    request.artifact() + " can't be installed in " + target + " (" + e
                            + "): check the folder's rights and free space",
                    e);
        }
        return new Result(outcome, lines(outcome, target, target.equals(searched)));
    }

    private static Path absolute(String folder) {
        return Path.of(folder).toAbsolutePath().normalize();
    }

    private Resolver.Request request(Invocation invocation) throws UsageException {
        String given = invocation.requiredArgument(arguments());
        Coordinates artifact = Coordinates.parse(given)
                .orElseThrow(() -> new UsageException(given + ": expected GROUP:ARTIFACT:VERSION with an exact version,"
                        + " such as org.apache.kafka:connect-file:4.3.1"));
        Path settings = invocation.value("settings").map(Path::of).orElse(null);
        if (settings != null && !Files.isRegularFile(settings)) {
            throw new UsageException("--settings " + settings + ": no such file");
        }
        return new Resolver.Request(artifact, invocation.values("repository"), settings);
    }

    private static List<String> lines(Installer.Outcome outcome, Path target, boolean searched) {
        List<String> lines = new ArrayList<>();
        lines.add(
                outcome.installed()
                        ? "Installed " + outcome.artifact() + " in " + outcome.folder()
                        : outcome.artifact() + " is already in " + outcome.folder());
        outcome.classes().forEach(name -> lines.add("  " + name));
        outcome.removed().forEach(version -> lines.add("Removed " + version));
        if (outcome.installed() && !searched) {
            lines.add("Workers find it if connect.plugin.path has " + target);
        }
        if (outcome.installed() || !outcome.removed().isEmpty()) {
            lines.add("A running server needs a restart. In a cluster, install it for each worker.");
        }
        return lines;
    }
}
