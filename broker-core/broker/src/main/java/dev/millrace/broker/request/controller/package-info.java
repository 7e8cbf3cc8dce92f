/** Handles the requests of the controller listener. */
@Deterministic
package dev.millrace.broker.request.controller;

import dev.millrace.broker.statemachine.Deterministic;
