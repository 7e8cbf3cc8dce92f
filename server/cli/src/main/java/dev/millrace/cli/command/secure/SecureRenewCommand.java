package dev.millrace.cli.command.secure;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.Certificates;
import dev.millrace.cli.secure.Hosts;
import dev.millrace.cli.secure.SecureFolder;
import dev.millrace.cli.secure.SecuredNode;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;

/** {@code millrace secure renew}: replaces the keys and certificates of nodes and clients. */
public final class SecureRenewCommand extends SecureCommand {

    public SecureRenewCommand() {
        super("secure renew", "", "Replaces the keys and certificates of all nodes and clients, or of those named.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.repeated("node", "ID", "This node."))
                .addOption(Command.repeated("client", "USER", "This client."))
                .addOption(Command.valued("hosts", "HOST,...", "Other names and addresses for one --node."))
                .addOption(daysOption());
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException {
        List<Integer> ids = invocation.numbers("node", 0);
        Optional<List<String>> hosts = invocation.value("hosts").map(Hosts::parse);
        if (hosts.isPresent() && ids.size() != 1) {
            throw new UsageException("--hosts needs one --node");
        }
        List<SecuredNode> known = folder.nodes();
        List<SecuredNode> nodes = new ArrayList<>();
        for (int id : ids) {
            SecuredNode node = known.stream()
                    .filter(one -> one.id() == id)
                    .findAny()
                    .orElseThrow(() -> missing(folder, "node " + id));
            nodes.add(new SecuredNode(id, hosts.orElse(node.hosts()), node.settings()));
        }
        List<String> clients = invocation.values("client");
        for (String client : clients) {
            if (!folder.clients().contains(client)) {
                throw missing(folder, "client " + client);
            }
        }
        boolean all = nodes.isEmpty() && clients.isEmpty();
        return written(
                new Certificates(folder).renew(all ? known : nodes, all ? folder.clients() : clients, days(invocation)),
                "Copy each file to its node or client. A node needs no restart.");
    }

    private static UserError missing(SecureFolder folder, String what) {
        return new UserError(folder.path() + " has no " + what + ": 'millrace secure status' lists the certificates");
    }
}
