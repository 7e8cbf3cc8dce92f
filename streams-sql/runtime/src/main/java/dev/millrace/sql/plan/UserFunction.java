package dev.millrace.sql.plan;

import java.util.List;

/**
 * An overload of a user's function.
 *
 * @param id the function of its calls in a plan: its name, an {@code @}, and all that is needed to find its code
 */
public record UserFunction(String id, List<SqlType> parameters, SqlType result) {

    /** Returns whether a call's function is such an id. No operator begins with a letter. */
    public static boolean isId(String function) {
        return Character.isJavaIdentifierStart(function.charAt(0)) && function.contains("@");
    }

    /** Returns the function of any call as people write it. */
    public static String nameOf(String function) {
        return isId(function) ? function.substring(0, function.indexOf('@')) : function;
    }
}
