package dev.millrace.cli.users;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.server.UserError;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Reads and changes the passwords and ACLs of a cluster for one command. One thread at a time. */
public final class ClusterAccounts {

    /** Kafka's default. A client repeats them for each connection. */
    private static final int ITERATIONS = 4096;

    private final ClusterClient client;
    private final Accounts present;
    private final boolean hasAuthorizer;

    /** Reads the present state. */
    public ClusterAccounts(ClusterClient client) {
        this.client = client;
        var passwords = client.admin().describeUserScramCredentials().all();
        var described = client.admin().describeAcls(AclBindingFilter.ANY).values();
        Map<String, List<ScramMechanism>> mechanisms = new HashMap<>();
        get("list the users", passwords)
                .forEach((name, user) -> mechanisms.put(
                        name,
                        user.credentialInfos().stream()
                                .map(ScramCredentialInfo::mechanism)
                                .sorted()
                                .toList()));
        var acls = client.getUnless(SecurityDisabledException.class, "list the ACLs", described);
        this.hasAuthorizer = acls.isPresent();
        this.present = new Accounts(mechanisms, Set.copyOf(acls.orElse(List.of())));
    }

    /** Returns the state before the command's changes. */
    public Accounts present() {
        return present;
    }

    public boolean hasAuthorizer() {
        return hasAuthorizer;
    }

    /** @throws UserError when the cluster has no ACLs, and therefore no roles */
    public void requireAuthorizer() {
        if (!hasAuthorizer) {
            throw new UserError("the cluster on " + client.address()
                    + " has no ACLs and no roles: set authorizer.class.name on its nodes");
        }
    }

    /** @throws ClusterException when the user has neither a password nor an ACL */
    public void requireKnown(KafkaPrincipal user) {
        if (present.mechanismsOf(user).isEmpty() && present.aclsOf(user).isEmpty()) {
            throw ClusterException.missing(
                    "user", Principals.name(user.toString()), present.names(), "millrace users lists them");
        }
    }

    /** @throws UserError when these changes would leave no administrator */
    public void requireAdministratorAfter(Collection<AclBinding> added, Collection<AclBinding> removed) {
        requireAdministrator(present.with(added, removed));
    }

    /** @throws UserError when the user is the last administrator */
    public void requireAdministratorBeside(KafkaPrincipal user) {
        requireAdministrator(present.without(user));
    }

    private void requireAdministrator(Accounts changed) {
        Set<String> last = present.lastAdministrators(changed);
        if (!last.isEmpty()) {
            throw new UserError("no administrator would remain after " + String.join(", ", last)
                    + ": first run 'millrace users role NAME administer', or add --force if a super user can log in");
        }
    }

    /** Sets the passwords one by one, since a request may name a user only once. */
    public void setPassword(KafkaPrincipal user, List<ScramMechanism> mechanisms, String password) {
        for (ScramMechanism mechanism : mechanisms) {
            alter(
                    "set the " + mechanism.mechanismName() + " password of " + user.getName(),
                    new UserScramCredentialUpsertion(
                            user.getName(), new ScramCredentialInfo(mechanism, ITERATIONS), password));
        }
    }

    /** Removes the passwords first: the ACLs may be those that allow this command. A second call completes an interrupted one. */
    public void remove(KafkaPrincipal user) {
        for (ScramMechanism mechanism : present.mechanismsOf(user)) {
            alter(
                    "remove the password of " + user.getName(),
                    new UserScramCredentialDeletion(user.getName(), mechanism));
        }
        delete(present.aclsOf(user));
    }

    private void alter(String action, UserScramCredentialAlteration change) {
        get(action, client.admin().alterUserScramCredentials(List.of(change)).all());
    }

    /** Gives a role to a user whose password has just been set. */
    public void grantFirstRole(KafkaPrincipal user, HttpRole role) {
        try {
            create(List.of(RoleAcls.granting(role, user)));
        } catch (ClusterException e) {
            throw new UserError(
                    "user " + user.getName() + " is added, but may lack the role (" + e.getMessage()
                            + "): run 'millrace users role'",
                    e);
        }
    }

    public void create(Collection<AclBinding> acls) {
        if (!acls.isEmpty()) {
            get("create the ACLs", client.admin().createAcls(acls).all());
        }
    }

    public void delete(Collection<AclBinding> acls) {
        if (!acls.isEmpty()) {
            get(
                    "delete the ACLs",
                    client.admin()
                            .deleteAcls(acls.stream().map(AclBinding::toFilter).toList())
                            .all());
        }
    }

    /** Kafka's own message for a refusal is the text of the whole request. */
    private <T> T get(String action, Future<T> response) {
        try {
            return client.get(action, response);
        } catch (ClusterException e) {
            if (e.getCause() instanceof ClusterAuthorizationException) {
                throw ClusterException.refused("could not " + action
                        + ": this login lacks the role administer; name an administrator's file in --command-config");
            }
            throw e;
        }
    }
}
