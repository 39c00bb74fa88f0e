# pyright: basic
"""How requests reach the routes: through Ray Serve, or on plain uvicorn in a house of one process."""

import socket
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any
from unittest.mock import patch

from parley.processes import Identity, ServerFailed, free_port
from parley.settings import Settings
from serving.house.packages import check_packages
from serving.house.ray_node import start_ray, stop_ray

type Build = Callable[[Settings], Any]
"""Makes the Serve application: `serve_app.build`, handed in because nobody imports the front door."""


class OnUvicorn:
    """In a thread of this process. `door` listens already. `vital`: processes without which the house is dead."""

    vital: Sequence[Identity] = ()

    def __init__(self, settings: Settings, door: socket.socket) -> None:
        import uvicorn

        from serving.front_door import front_door

        options = uvicorn.Config(
            front_door(settings), log_level="warning", lifespan="on", timeout_keep_alive=90, timeout_graceful_shutdown=2
        )
        self._server = uvicorn.Server(options)
        self._serving = threading.Thread(target=self._server.run, args=[[door]], daemon=True)

    def open(self) -> None:
        """Raises ServerFailed."""
        self._serving.start()
        while not self._server.started:
            self._serving.join(0.02)
            self.watch()

    def watch(self) -> None:
        """Raises ServerFailed when the door is shut for good."""
        if not self._serving.is_alive():
            raise ServerFailed("The front door is not open.")

    def close(self) -> None:
        self._server.should_exit = True
        self._serving.join(5)


class OnServe:
    """The same on Ray. On our own the door is the load balancer's; on a cluster that was joined, Serve's proxy's."""

    def __init__(self, settings: Settings, door: socket.socket, build: Build) -> None:
        self._settings, self._door, self._build = settings, door, build
        self.vital = start_ray(settings)
        self._balancer = None

    def open(self) -> None:
        import ray
        from ray import serve

        from actors.stores_host import Stores
        from serving.composition import build_stores

        Stores(self._settings, build_stores).begin()  # it takes as long as all the rest
        serve.start(proxy_location="HeadOnly", http_options=self._proxy(), logging_config={"enable_access_log": False})
        if self._balancer is None:  # our own workers find what we find
            ray.get(ray.remote(num_cpus=0)(check_packages).remote("Ray worker"))
        try:
            with patch("ray.serve._private.client.CLIENT_POLLING_INTERVAL_S", 0.05):  # a second, and no option
                serve.run(self._build(self._settings), name="parley", route_prefix="/", blocking=False)
        except RuntimeError as error:  # it names the deployment that failed; why is told elsewhere
            said = [each.message for each in serve.status().applications["parley"].deployments.values()]
            raise ServerFailed(f"The front door did not open: {_last_line(said)}") from error
        self.watch()

    def _proxy(self) -> dict[str, Any]:
        """Where Serve's proxy is to listen."""
        from serving.house.load_balancer import LoadBalancer

        if self._settings.ray.address != "local":
            with self._door:
                return {"host": self._settings.serve.host, "port": self._door.getsockname()[1]}
        self._balancer = LoadBalancer(self._settings, self._door, port := free_port())
        return {"host": "127.0.0.1", "port": port}

    def watch(self) -> None:
        """The load balancer follows the replicas, as Serve's controller tells them."""
        import ray
        from ray.exceptions import RayError
        from ray.serve.context import _get_global_client

        if self._balancer is None:
            return
        self._balancer.keep_up()
        client: Any = _get_global_client()
        with suppress(RayError):  # the controller is away: the replicas stay where they are
            groups: Any = ray.get(client._controller.get_target_groups.remote(), timeout=2)
            self._balancer.route_to(sorted(target.port for group in groups for target in group.targets))

    def close(self) -> None:
        import ray
        from ray import serve
        from ray.util import list_named_actors

        if self._balancer is None:  # a Ray of our own takes all this along
            serve.shutdown()
            for name in sorted(list_named_actors()):  # the projector first, which would wake the others
                with suppress(ValueError):
                    ray.kill(ray.get_actor(name))
        else:
            self._balancer.stop()
        stop_ray(self._settings)


def _last_line(messages: list[str]) -> str:
    """Of what Serve tells, a trace of its own machinery mostly, the line that the cause wrote."""
    lines = [line.strip() for message in messages for line in message.splitlines() if line.strip()]
    return lines[-1] if lines else "Serve does not say why"
