package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.Cause;
import java.util.SortedMap;

/**
 * A deployment after one of its rollouts. It refers to the configs, so that a password has no further copy.
 *
 * @param number counts from 1 for each deployment
 * @param parts the number of each connector's {@link Revision}; empty for a deleted deployment
 */
public record DeploymentRevision(int number, long timeMs, Cause cause, SortedMap<String, Integer> parts) {}
