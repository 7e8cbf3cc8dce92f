package dev.millrace.cli.command.secure;

import dev.millrace.cli.ShellText;
import dev.millrace.cli.access.LoginFile;
import dev.millrace.cli.cluster.HostLayout;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.Hosts;
import dev.millrace.cli.secure.SecureFolder;
import dev.millrace.cli.secure.SecuredNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace secure init}: makes the files of a secured node or cluster. */
public final class SecureInitCommand extends SecureCommand {

    record Created(String folder, String commandConfig, List<Node> nodes) {}

    record Node(int id, List<String> hosts, String settings) {}

    public SecureInitCommand() {
        super(
                "secure init",
                "",
                "Makes a certificate authority, certificates and settings for the nodes, and the first administrator.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued(
                        "node",
                        "HOST,...",
                        "A node's host, with any further names and addresses. Once for each node. Default: localhost."))
                .addOption(Command.valued(
                        "base-port",
                        "PORT",
                        "The first of a node's three ports. Default: " + HostLayout.BASE_PORT + "."))
                .addOption(Command.valued(
                        "http-port", "PORT", "The port for HTTPS. Default: " + HostLayout.HTTP_PORT + "."))
                .addOption(daysOption());
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException {
        List<String> named = invocation.has("node") ? invocation.values("node") : List.of("localhost");
        List<SecuredNode> nodes = new HostLayout(
                        named.stream().map(Hosts::parse).toList(),
                        invocation.number("base-port", 1).orElse(HostLayout.BASE_PORT),
                        invocation.number("http-port", 1).orElse(HostLayout.HTTP_PORT))
                .nodes();
        folder.requireUnused();
        folder.create(nodes, days(invocation));
        return new Result(
                new Created(
                        folder.path().toString(),
                        folder.adminFile().toString(),
                        nodes.stream()
                                .map(node -> new Node(
                                        node.id(),
                                        node.hosts(),
                                        folder.settings(node.id()).toString()))
                                .toList()),
                nextSteps(folder, nodes));
    }

    private static List<String> nextSteps(SecureFolder folder, List<SecuredNode> nodes) {
        SecuredNode first = nodes.get(0);
        boolean local = Hosts.isLoopback(first.hosts().get(0));
        List<String> lines = new ArrayList<>();
        lines.add("made " + folder.path() + ", which only you can read; its ca-key.pem belongs on no node");
        lines.add("");
        lines.add(
                !local
                        ? "Copy each node's folder to its host, and start it there:"
                        : nodes.size() == 1 ? "Start the node:" : "Start the nodes:");
        for (SecuredNode node : nodes) {
            Path settings = folder.settings(node.id());
            lines.add(
                    local
                            ? "  millrace server " + ShellText.quote(settings.toString())
                            : "  millrace server " + folder.path().relativize(settings) + "   # on "
                                    + node.hosts().get(0));
        }
        lines.add("Log in as admin, and add users:");
        lines.add("  export " + LoginFile.VARIABLE + "="
                + ShellText.quote(
                        folder.adminFile().toAbsolutePath().normalize().toString()));
        lines.add("  millrace users add NAME --client-file NAME.properties");
        lines.add("  millrace acls grant NAME --producer --topic TOPIC");
        lines.add("The console takes the password in that file. Browsers need ca.pem:");
        lines.add("  https://"
                + Hosts.withPort(first.hosts().get(0), first.httpsPort().orElseThrow()) + "/console/");
        return lines;
    }
}
