package io.discovery.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The table of all endpoints of the API: a new endpoint needs a new row. The header {@code Allow}
 * names the methods of a pattern in the order of their rows.
 */
final class Routes {
  private static final String LATER =
      "not available in this version: docs/routes.md lists the available endpoints";

  private final List<Route> rows = new ArrayList<>();
  private final DefinitionsWait definitions;

  private Routes(DefinitionsWait definitions) {
    this.definitions = definitions;
  }

  static List<Route> table(HttpApi.Dependencies of, Supplier<HistoryRecorder> recorder) {
    Routes routes = new Routes(new DefinitionsWait(of.info()));
    routes.status(new StatusEndpoints(of.catalog(), of.info(), of.page().enabled()));
    DatacenterEndpoints datacenters = new DatacenterEndpoints(of);
    routes.agent(
        new AgentEndpoints(of.info(), of.members(), of.lifecycle(), of.gossip(), datacenters));
    routes.summary(new ClusterSummaryEndpoint(of));
    routes.metrics(new AgentMetricsEndpoint(of.metrics()));
    routes.agentServices(
        new AgentServiceEndpoints(of.local(), of.info(), of.scriptChecks()),
        new AgentServiceReadEndpoint(of.local()));
    RemoteAgentRequests remoteAgents =
        new RemoteAgentRequests(of.agents(), of.info().identity().nodeName());
    routes.agentChecks(
        new AgentCheckEndpoints(of.local(), of.info(), of.scriptChecks(), remoteAgents));
    routes.interventions(new InterventionEndpoints(of.local()));
    routes.why(new WhyEndpoint(of.explainer(), remoteAgents, of.git(), of.datacenters()));
    routes.rows.addAll(datacenters.table());
    routes.catalog(new CatalogListEndpoints(of.datacenter()));
    CatalogWrites writes = new CatalogWrites(of.catalog(), of.info().identity().nodeName());
    routes.registration(new CatalogRegistrationEndpoints(writes, of.datacenter()));
    routes.health(new HealthEndpoints(of.datacenter()));
    routes.keys(new KvEndpoints(of.catalog()));
    routes.rows.addAll(GitRoutes.table(of));
    routes.rows.addAll(NotifyEndpoints.table(of, remoteAgents));
    routes.transactions(new TransactionEndpoint(writes, of.datacenter()));
    routes.operator(new OperatorEndpoints(of.servers(), of.catalog()));
    routes.autopilot(new AutopilotEndpoints(of.servers(), of.catalog(), of.info()));
    routes.sessions(
        new SessionEndpoints(
            of.catalog(),
            of.renewals(),
            new SessionBody(of.datacenter(), of.info().identity().nodeName(), of.shortestTtl())));
    routes.membership(new MembershipEndpoints(of.gossip(), of.catalog(), datacenters));
    routes.keyring(new KeyringEndpoint(of.gossip(), of.catalog(), of.datacenter()));
    routes.events(new EventEndpoints(of.gossip()));
    routes.coordinates(new CoordinateEndpoints(of.gossip(), of.catalog(), of.datacenter()));
    SnapshotEndpoints snapshots = new SnapshotEndpoints(of.catalog(), of.info(), of.servers());
    routes.snapshot(
        snapshots, new StoredSnapshotEndpoints(of.snapshots(), of.servers(), of.info(), snapshots));
    routes.rows.addAll(QueryRoutes.table(of));
    routes.rows.addAll(AclRoutes.table(of.catalog()));
    routes.rows.addAll(PageRoutes.table(of, remoteAgents, recorder));
    routes.rows.addAll(MeshRoutes.table());
    routes.absent();
    return List.copyOf(routes.rows);
  }

  private void status(StatusEndpoints status) {
    Route.Scope scope = Route.Scope.CLUSTER;
    call("", "/", Permission.NONE, Route.Scope.AGENT, status::index, "The product's name.");
    call("GET", "/v1/status/leader", Permission.NONE, scope, status::leader, "The leader.");
    call("GET", "/v1/status/peers", Permission.NONE, scope, status::peers, "The voters.");
  }

  private void agent(AgentEndpoints agent) {
    Route.Scope scope = Route.Scope.AGENT;
    Permission read = Permission.AGENT_READ;
    Permission write = Permission.AGENT_WRITE;
    Permission nodes = Permission.NODE_READ;
    Permission files = Permission.DIAGNOSTICS;
    call("GET", "/v1/agent/self", read, scope, agent::self, "This agent, its statistics.");
    call(
        "GET",
        "/v1/agent/definitions",
        files,
        scope,
        agent::definitions,
        "Problems of definition files.");
    call("GET", "/v1/agent/host", files, scope, HostInfo::answer, "Memory, CPUs, system, disk.");
    call("GET", "/v1/agent/members", nodes, scope, agent::members, "Gossip members.");
    call(
        "GET",
        "/v1/agent/monitor",
        files,
        scope,
        new MonitorEndpoint()::monitor,
        "Streams the log.");
    call("PUT", "/v1/agent/reload", write, scope, agent::reload, "Reads all files again.");
    call("PUT", "/v1/agent/leave", write, scope, agent::leave, "Leaves the cluster, stops.");
    call(
        "GET",
        "/v1/agent/restart",
        files,
        scope,
        agent::canRestart,
        "Whether an agent could start with the current configuration files.");
    call("PUT", "/v1/agent/restart", write, scope, agent::restart, "Restarts the agent.");
    call("PUT", "/v1/agent/token/", write, scope, AgentTokenEndpoint::set, "Sets a token.");
  }

  private void summary(ClusterSummaryEndpoint summary) {
    String docs = "Whether this agent has joined; servers, leader, datacenters.";
    call(
        "GET",
        "/v1/agent/cluster",
        Permission.AGENT_READ,
        Route.Scope.AGENT,
        summary::answer,
        docs);
  }

  private void metrics(AgentMetricsEndpoint metrics) {
    call(
        "GET",
        "/v1/agent/metrics",
        Permission.AGENT_READ,
        Route.Scope.AGENT,
        metrics::metrics,
        "Metrics, also for Prometheus.");
  }

  private void agentServices(AgentServiceEndpoints services, AgentServiceReadEndpoint service) {
    Route.Scope scope = Route.Scope.AGENT_OBJECTS;
    Permission read = Permission.SERVICE_READ;
    Permission write = Permission.SERVICE_WRITE;
    String at = "/v1/agent/";
    call("GET", at + "services", read, scope, services::list, "Services of this agent.");
    call("GET", at + "service/", read, scope, service::one, "One service of this agent.");
    call("GET", at + "health/service/id/", read, scope, services::healthById, "Its health.");
    call("GET", at + "health/service/name/", read, scope, services::healthByName, "Their health.");
    call("PUT", at + "service/register", write, scope, services::register, "Adds a service.");
    call("PUT", at + "service/deregister/", write, scope, services::deregister, "Removes it.");
  }

  private void agentChecks(AgentCheckEndpoints checks) {
    Route.Scope scope = Route.Scope.AGENT_OBJECTS;
    Permission write = Permission.CATALOG_WRITE;
    String at = "/v1/agent/check/";
    call("GET", "/v1/agent/checks", Permission.NODE_READ, scope, checks::list, "All checks.");
    call(
        "GET",
        at,
        Permission.NODE_READ,
        Route.Scope.ANY_AGENT,
        checks::history,
        "Latest results of a check.");
    call("PUT", at + "register", write, scope, checks::register, "Adds a check.");
    call("PUT", at + "deregister/", write, scope, checks::deregister, "Removes a check.");
    call("PUT", at + "pass/", write, scope, checks::pass, "Reports for a TTL check: passing.");
    call("PUT", at + "warn/", write, scope, checks::warn, "Reports for a TTL check: warning.");
    call("PUT", at + "fail/", write, scope, checks::fail, "Reports for a TTL check: critical.");
    call("PUT", at + "update/", write, scope, checks::update, "Reports with status and output.");
  }

  private void interventions(InterventionEndpoints interventions) {
    Route.Scope scope = Route.Scope.AGENT_OBJECTS;
    Permission node = Permission.NODE_WRITE;
    Permission service = Permission.SERVICE_WRITE;
    String at = "/v1/agent/";
    call(
        "GET",
        at + "interventions",
        Permission.NODE_READ,
        scope,
        interventions::list,
        "Maintenance modes and drains.");
    scope = Route.Scope.ANY_AGENT;
    call("PUT", at + "maintenance", node, scope, interventions::ofNode, "Node maintenance.");
    at += "service/";
    call("PUT", at + "maintenance/", service, scope, interventions::ofService, "Maintenance.");
    call("PUT", at + "weight/", service, scope, interventions::weight, "Sets a DNS weight.");
  }

  private void why(WhyEndpoint why) {
    Route.Scope scope = Route.Scope.ANY_AGENT;
    Permission read = Permission.DIAGNOSTICS;
    call("GET", "/v1/agent/why/", read, scope, why::explain, "Explains a service's answers.");
  }

  private void catalog(CatalogListEndpoints catalog) {
    Route.Scope objects = Route.Scope.CLUSTER_OBJECTS;
    Permission nodes = Permission.NODE_READ;
    Permission services = Permission.SERVICE_READ;
    String at = "/v1/catalog/";
    read(at + "nodes", nodes, Route.Scope.CLUSTER, catalog::nodes, "All nodes.");
    read(at + "services", services, objects, catalog::services, "Names of services, their tags.");
    read(at + "service/", services, objects, catalog::service, "Instances of a service.");
    read(at + "node/", nodes, objects, catalog::node, "A node, its services by id.");
    read(at + "node-services/", nodes, objects, catalog::nodeServices, "A node, its services.");
  }

  private void registration(CatalogRegistrationEndpoints registration) {
    Route.Scope scope = Route.Scope.CLUSTER_OBJECTS;
    Permission write = Permission.CATALOG_WRITE;
    String at = "/v1/catalog/";
    call("PUT", at + "register", write, scope, registration::register, "Adds objects.");
    call("PUT", at + "deregister", write, scope, registration::deregister, "Removes them.");
  }

  private void health(HealthEndpoints health) {
    Route.Scope scope = Route.Scope.CLUSTER_OBJECTS;
    Permission nodes = Permission.NODE_READ;
    Permission services = Permission.SERVICE_READ;
    String at = "/v1/health/";
    read(at + "node/", nodes, scope, health::node, "Checks of a node.");
    read(at + "checks/", services, scope, health::checks, "Checks of a service.");
    read(at + "state/", nodes, scope, health::state, "Checks in a status.");
    read(at + "service/", services, scope, health::service, "Instances with their checks.");
  }

  private void keys(KvEndpoints keys) {
    Route.Scope scope = Route.Scope.CLUSTER_OBJECTS;
    Permission write = Permission.KEY_WRITE;
    read("/v1/kv/", Permission.KEY_READ, scope, keys::read, "An entry, a tree, or its keys.");
    call("PUT", "/v1/kv/", write, scope, keys::put, "Stores a value.");
    call("DELETE", "/v1/kv/", write, scope, keys::delete, "Deletes an entry or a tree.");
  }

  private void transactions(TransactionEndpoint transactions) {
    Permission write = Permission.TRANSACTION;
    Route.Scope scope = Route.Scope.CLUSTER_OBJECTS;
    call("PUT", "/v1/txn", write, scope, transactions::run, "Runs a transaction.");
  }

  private void operator(OperatorEndpoints operator) {
    Route.Scope scope = Route.Scope.CLUSTER;
    Permission read = Permission.OPERATOR_READ;
    Permission write = Permission.OPERATOR_WRITE;
    String at = "/v1/operator/raft/";
    call("GET", at + "configuration", read, scope, operator::configuration, "Raft servers.");
    call("DELETE", at + "peer", write, scope, operator::remove, "Removes a server.");
    call("POST", at + "transfer-leader", write, scope, operator::transfer, "Changes leader.");
    call("PUT", at + "transfer-leader", write, scope, operator::transfer, "Changes leader.");
  }

  private void autopilot(AutopilotEndpoints autopilot) {
    Route.Scope scope = Route.Scope.CLUSTER;
    Permission read = Permission.OPERATOR_READ;
    Permission write = Permission.OPERATOR_WRITE;
    String at = "/v1/operator/autopilot/";
    call(
        "GET",
        at + "configuration",
        read,
        scope,
        autopilot::configuration,
        "Settings for managing servers.");
    call("PUT", at + "configuration", write, scope, autopilot::configure, "Changes them.");
    call("GET", at + "health", read, scope, autopilot::health, "Health of each server.");
  }

  private void sessions(SessionEndpoints sessions) {
    Route.Scope scope = Route.Scope.CLUSTER_OBJECTS;
    Permission read = Permission.SESSION_READ;
    Permission write = Permission.SESSION_WRITE;
    String at = "/v1/session/";
    call("PUT", at + "create", write, scope, sessions::create, "Creates a session.");
    call("PUT", at + "destroy/", write, scope, sessions::destroy, "Ends a session.");
    call("PUT", at + "renew/", write, scope, sessions::renew, "Renews a session.");
    read(at + "info/", read, scope, sessions::info, "One session.");
    read(at + "node/", read, scope, sessions::node, "The sessions of a node.");
    read(at + "list", read, scope, sessions::list, "All sessions.");
  }

  private void membership(MembershipEndpoints membership) {
    Route.Scope scope = Route.Scope.AGENT;
    Permission write = Permission.AGENT_WRITE;
    String at = "/v1/agent/";
    call("PUT", at + "join/", write, scope, membership::join, "Joins a cluster.");
    call(
        "PUT",
        at + "force-leave/",
        Permission.OPERATOR_WRITE,
        scope,
        membership::forceLeave,
        "Marks a failed member as left.");
  }

  private void keyring(KeyringEndpoint keyring) {
    Route.Scope scope = Route.Scope.CLUSTER_BY_COMMANDS;
    Permission write = Permission.KEYRING_WRITE;
    String at = "/v1/operator/keyring";
    call("GET", at, Permission.KEYRING_READ, scope, keyring::list, "Encryption keys.");
    call("POST", at, write, scope, keyring::install, "Installs a key.");
    call("PUT", at, write, scope, keyring::use, "Changes the primary key.");
    call("DELETE", at, write, scope, keyring::remove, "Removes a key.");
    at += "/rotation";
    scope = Route.Scope.CLUSTER;
    call("GET", at, Permission.KEYRING_READ, scope, keyring::rotation, "Phase of the rotation.");
    call("PUT", at, write, scope, keyring::rotate, "Replaces the key that the servers manage.");
  }

  private void events(EventEndpoints events) {
    Route.Scope scope = Route.Scope.CLUSTER_BY_COMMANDS;
    String at = "/v1/event/";
    call("PUT", at + "fire/", Permission.EVENT_WRITE, scope, events::fire, "Sends an event.");
    call("GET", at + "list", Permission.EVENT_READ, scope, events::list, "Recent events.");
  }

  private void coordinates(CoordinateEndpoints coordinates) {
    Route.Scope scope = Route.Scope.CLUSTER;
    Permission read = Permission.NODE_READ;
    String at = "/v1/coordinate/";
    call("GET", at + "nodes", read, scope, coordinates::nodes, "Coordinates of nodes.");
    call("GET", at + "node/", read, scope, coordinates::node, "Coordinate of a node.");
    call(
        "PUT",
        at + "update",
        Permission.NODE_WRITE,
        Route.Scope.CLUSTER_BY_COMMANDS,
        coordinates::update,
        "Sets the coordinate of a node without an agent.");
    call(
        "GET",
        at + "datacenters",
        read,
        Route.Scope.AGENT,
        coordinates::datacenters,
        "Coordinates of servers.");
  }

  private void snapshot(SnapshotEndpoints snapshots, StoredSnapshotEndpoints kept) {
    Route.Scope scope = Route.Scope.CLUSTER;
    Permission all = Permission.MANAGEMENT;
    call("GET", "/v1/snapshot", all, scope, snapshots::save, "Saves the state.");
    call(
        "PUT",
        "/v1/snapshot",
        all,
        Route.Scope.CLUSTER_BY_COMMANDS,
        snapshots::restore,
        "Restores an archive.");
    String at = "/v1/snapshot/";
    call("GET", at + "list", all, scope, kept::list, "Automatic snapshots.");
    call("PUT", at + "restore/", all, scope, kept::restore, "Restores a stored snapshot.");
  }

  /** Endpoints of Consul that do not exist in this product; the answer gives the reason. */
  private void absent() {
    for (String pattern : List.of("/v1/coordinate/", "/v1/operator/", "/v1/internal/ui/")) {
      absent(pattern, 404, LATER);
    }
    absent("/v1/internal/acl/authorize", 401, RouteGuard.NO_ACL);
  }

  private void absent(String pattern, int status, String why) {
    Route.Action action = new Route.Action.Absent(status, why);
    add("", pattern, Permission.NONE, Route.Scope.AGENT, action, why);
  }

  private void read(
      String pattern, Permission permission, Route.Scope scope, Route.Reading read, String docs) {
    add("GET", pattern, permission, scope, new Route.Action.Read(read), docs);
  }

  private void call(
      String method,
      String pattern,
      Permission permission,
      Route.Scope scope,
      Route.Handler handler,
      String docs) {
    Route.Handler run = definitions.around(method, pattern, handler);
    add(method, pattern, permission, scope, new Route.Action.Call(run), docs);
  }

  private void add(
      String method,
      String pattern,
      Permission permission,
      Route.Scope scope,
      Route.Action action,
      String docs) {
    rows.add(new Route(method, pattern, permission, scope, action, FilterFields.of(pattern), docs));
  }
}
