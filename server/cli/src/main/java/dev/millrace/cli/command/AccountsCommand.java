package dev.millrace.cli.command;

import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.PrincipalAcls;
import dev.millrace.rows.NearestName;
import java.util.Set;
import org.apache.commons.cli.Option;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A command about the users or ACLs of any cluster. */
public abstract class AccountsCommand extends BrokerCommand {

    protected AccountsCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    protected static ClusterAccounts accounts(Survey cluster) {
        return new ClusterAccounts(cluster.client());
    }

    /** Returns the principal of the only argument. */
    protected static KafkaPrincipal user(Invocation invocation) throws UsageException {
        if (invocation.arguments().size() > 1) {
            // The word is not repeated, since it may be a password.
            throw new UsageException("one argument too many after USER");
        }
        return Principals.of(invocation.requiredArgument("USER"));
    }

    protected static String name(KafkaPrincipal user) {
        return Principals.name(user.toString());
    }

    /** Notes a name that may be a typing error. It is no mistake: certificates and tokens need no entry in the cluster. */
    protected static void noteIfUnknown(Invocation invocation, ClusterAccounts accounts, KafkaPrincipal user) {
        Set<String> known = accounts.present().names();
        if (!known.contains(name(user)) && !user.toString().equals(PrincipalAcls.ALL_USERS)) {
            invocation.progress("note: " + name(user) + " has no password in the cluster"
                    + NearestName.of(name(user), known)
                            .map(near -> "; did you mean " + near + "?")
                            .orElse(""));
        }
    }

    protected static Option force() {
        return Command.flag("force", "Go on even if no administrator remains.");
    }
}
