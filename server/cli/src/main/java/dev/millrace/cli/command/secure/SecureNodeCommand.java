package dev.millrace.cli.command.secure;

import dev.millrace.cli.cluster.HostLayout;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.Hosts;
import dev.millrace.cli.secure.SecureFolder;
import dev.millrace.cli.secure.SecuredNode;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** {@code millrace secure node}: makes the folder of a further node. */
public final class SecureNodeCommand extends SecureCommand {

    public SecureNodeCommand() {
        super(
                "secure node",
                "HOST,...",
                "Makes the certificate and the settings of a further broker, after those of the first node.");
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException {
        List<String> own = Hosts.parse(invocation.requiredArgument("HOST"));
        List<SecuredNode> nodes = folder.nodes();
        if (nodes.isEmpty()) {
            throw new UserError(folder.path() + " has no node's folder: copy one back as a model");
        }
        SecuredNode model = nodes.get(0);
        List<List<String>> hosts =
                new ArrayList<>(nodes.stream().map(SecuredNode::hosts).toList());
        hosts.add(own);
        var layout = new HostLayout(
                hosts,
                model.port(SecuredNode.CLIENTS).orElse(HostLayout.BASE_PORT),
                model.httpsPort().orElse(HostLayout.HTTP_PORT));
        int id = nodes.get(nodes.size() - 1).id() + 1;
        folder.addNode(id, own, model, layout.ownOfLast(id), days(invocation));
        if (nodes.size() == 1
                && model.setting("controller.quorum.auto.join.enable").equals("false")) {
            invocation.progress("note: node " + model.id()
                    + " is standalone: set its controller.quorum.auto.join.enable to true, and restart it");
        }
        return written(
                List.of(folder.node(id)),
                "Copy it to " + own.get(0) + ", and run there: millrace server "
                        + folder.path().relativize(folder.settings(id)),
                "Then give it replicas: millrace cluster rebalance");
    }
}
