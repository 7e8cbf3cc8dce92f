/** Deploys a plan on workers. */
package dev.millrace.pipeline.rollout;
