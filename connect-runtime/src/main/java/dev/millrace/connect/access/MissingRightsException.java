package dev.millrace.connect.access;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A request that needs ACLs which its user lacks. The message is one line with the rights, and the commands that grant them. */
public final class MissingRightsException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String user;
    private final transient List<Right> rights;

    private MissingRightsException(String reason, String user, List<Right> rights) {
        super(reason + ": an administrator runs "
                + rights.stream().map(right -> right.grantCommand(user)).collect(Collectors.joining("; ")));
        this.reason = reason;
        this.user = user;
        this.rights = List.copyOf(rights);
    }

    public static MissingRightsException of(Caller caller, List<Right> rights) {
        KafkaPrincipal principal = caller.principal();
        // The command would take the start of a name with a colon for a type.
        String user = principal.getPrincipalType().equals(KafkaPrincipal.USER_TYPE)
                        && !principal.getName().contains(":")
                ? principal.getName()
                : principal.toString();
        return new MissingRightsException("User " + user + lacks(rights), user, rights);
    }

    /** Returns the refusal of a request that the process has sent with its own identity. */
    public static MissingRightsException ofServer(String user, List<Right> rights) {
        return new MissingRightsException("The server's own user" + lacks(rights), user, rights);
    }

    private static String lacks(List<Right> rights) {
        return (rights.size() == 1 ? " lacks the right " : " lacks the rights ")
                + rights.stream().map(Right::toString).collect(Collectors.joining(", "));
    }

    /** Returns the message without its commands. */
    public String reason() {
        return reason;
    }

    public String user() {
        return user;
    }

    public List<Right> rights() {
        return rights;
    }
}
