package dev.millrace.connect.deploy;

import java.util.List;

/**
 * The result of comparing a rollout again, just before it is written.
 *
 * @param needed false if another rollout has made the same changes
 * @param conflicts the errors that other changes have caused since the first comparison
 */
public record Recheck(boolean needed, List<Diagnostic> conflicts) {}
