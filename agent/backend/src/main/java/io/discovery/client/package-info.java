/**
 * The catalog of a client agent, which has no log. Begin with {@link
 * io.discovery.client.RemoteCatalog}. Commands and all requests that the agent cannot answer itself
 * go to a server ({@link io.discovery.client.ServerClient}). Of the catalog, the agent stores only
 * the topics that its clients requested, each completely and as it was at one index.
 *
 * <p><b>Topics.</b> For each topic one poll is in progress ({@link
 * io.discovery.backend.topics.TopicFollower}). A server answers it once the content has changed,
 * and then the next one begins. The first request for a topic waits for its content; all later ones
 * are answered from memory. An unused topic is removed after a while, but never while no server can
 * be reached: the agent then has only its last known data, and reports its age.
 *
 * <p><b>Selection of the server.</b> Each agent uses a random server, and another one as soon as
 * that fails, or is late and another has answered first ({@code HedgedCall}). Only {@code
 * ServerContact} looks for it, at the intervals of {@code Pacing}; calls wait in {@code
 * CurrentServer}. From time to time it chooses again, so that all servers have an equal share of
 * the agents ({@code ServerSelection}). The agent learns the addresses of the servers from {@link
 * io.discovery.client.ServerDirectory} and from the servers themselves.
 *
 * <p><b>Threads.</b> The decisions are made by plain objects that receive the time as a parameter:
 * {@code ServerSelection} and {@link io.discovery.federation.TopicCache}. Everything else runs on
 * one event loop, except reading known contents, which any thread may do.
 */
@NullMarked
package io.discovery.client;

import org.jspecify.annotations.NullMarked;
