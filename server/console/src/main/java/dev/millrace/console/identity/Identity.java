package dev.millrace.console.identity;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.access.Right;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.groups.Groups;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The principal as whom a request reaches the brokers. They decide its rights. Any thread. */
public sealed interface Identity permits ServerIdentity, UserIdentity {

    /** Returns the identity for a caller's records and changes: the user's own, or the server's if it has no logins. */
    static Identity of(Caller caller, ConsoleContext context) {
        return caller.isLoggedIn() ? new UserIdentity(caller) : ofServer(context);
    }

    /** Returns the identity for the figures that all users share. */
    static Identity ofServer(ConsoleContext context) {
        return new ServerIdentity(context);
    }

    /** Returns the settings of this identity's consumers, and the key by which they are kept apart from all others. */
    BrokerLogin consumerLogin();

    /** Returns a modifiable copy of the settings for a producer. */
    Map<String, Object> producerSettings();

    /** Runs work with an Admin client, which is valid until it returns. */
    <T> T withClient(Function<ClusterClient, T> work);

    /** Runs work with a reader of groups, which is valid until it returns. */
    <T> T withGroups(Function<Groups, T> work);

    /**
     * Runs work that sends requests with this identity. A refusal by the brokers does not name the operation, so the caller does.
     *
     * @throws MissingRightsException when the brokers refuse the work
     */
    <T> T needing(List<Right> rights, Supplier<T> work);
}
