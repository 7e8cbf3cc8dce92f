package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch._types.ErrorCause;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells the faults of a document from those of its index or cluster, which have the same statuses. */
public final class Faults {

    public static final String MISSING_INDEX = "index_not_found_exception";

    private static final Set<String> OF_DOCUMENT = Set.of(
            "document_parsing_exception",
            "mapper_parsing_exception",
            "mapper_exception",
            "strict_dynamic_mapping_exception",
            "x_content_parse_exception",
            "timestamp_error");

    /** The type illegal_argument_exception also stands for a missing pipeline or write index, so its reason decides. */
    private static final Pattern ARGUMENT_OF_DOCUMENT = Pattern.compile("mapper \\[|can't merge a non|immense term"
            + "|Limit of (total fields|mapping depth|nested fields)|the document timestamp|Error extracting");

    private Faults() {}

    /** Returns whether an index is blocked or closed, or the cluster is busy or full: states that end without the sink. */
    static boolean passes(int status, String type, String reason) {
        return RefusedException.TEMPORARY_STATUSES.contains(status)
                || type.equals("cluster_block_exception")
                || type.equals("index_closed_exception")
                || (type.equals("validation_exception") && reason.contains("shards open"));
    }

    static boolean passes(RefusedException refusal) {
        return passes(refusal.status(), refusal.type(), String.valueOf(refusal.getMessage()));
    }

    /**
     * Returns whether other documents would be welcome.
     *
     * @param namesIndex whether the document's own fields make the name of its index
     */
    static boolean isOfDocument(ErrorCause error, boolean namesIndex) {
        String type = String.valueOf(error.type());
        String reason = String.valueOf(error.reason());
        // An ingest processor fails with any type, and adds its name.
        boolean isOfProcessor = String.valueOf(error.metadata().get("header")).contains("processor_type");
        return OF_DOCUMENT.contains(type)
                || (isOfProcessor && !type.equals("security_exception"))
                || (namesIndex && type.equals("invalid_index_name_exception"))
                || (type.equals("illegal_argument_exception")
                        && ARGUMENT_OF_DOCUMENT.matcher(reason).find());
    }
}
