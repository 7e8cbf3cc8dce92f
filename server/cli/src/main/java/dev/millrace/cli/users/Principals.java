package dev.millrace.cli.users;

import dev.millrace.server.UserError;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.SecurityUtils;

/** Converts between the names that users type and Kafka's principals. */
public final class Principals {

    /** The names of new users and of client certificates. None equals the subject of a certificate, which has a '='. */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._@-]{0,63}";

    private static final String USER = KafkaPrincipal.USER_TYPE + ":";
    private static final Pattern TYPED = Pattern.compile("(?s)[A-Z][A-Za-z]*:.+");

    private Principals() {}

    /** Returns the principal of a name such as {@code alice}, {@code User:alice} or {@code Group:sales}. */
    public static KafkaPrincipal of(String name) {
        return SecurityUtils.parseKafkaPrincipal(TYPED.matcher(name).matches() ? name : USER + name);
    }

    /** Returns the shortest name for which {@link #of} returns this principal. */
    public static String name(String principal) {
        String bare = principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
        return TYPED.matcher(bare).matches() ? principal : bare;
    }

    /** @throws UserError unless a new user may have this name */
    public static String requireUsable(String name) {
        if (!name.matches(NAME)) {
            throw new UserError("no user can be called '" + name + "': choose at most 64 letters from a to z, digits,"
                    + " '.', '_', '@' and '-', with a letter or digit first");
        }
        if (name.equals(KafkaPrincipal.ANONYMOUS.getName())) {
            throw new UserError(name + " stands for all clients without a login: choose another name");
        }
        return name;
    }
}
