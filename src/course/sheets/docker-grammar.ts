/**
 * Each command of `docker`, as `command|min arguments|max arguments|boolean flags`. Flags are listed only with a max.
 * The page needs this without the command line's code. `npm run generate` writes it.
 */
export const DOCKER_GRAMMAR: string = `attach|1|1|--no-stdin --sig-proxy
builder build|1|1|--no-cache --pull --quiet -q --compress --disable-content-trust --force-rm --rm
builder prune|0|0|--all -a --force -f
build|1|1|--no-cache --pull --quiet -q --compress --disable-content-trust --force-rm --rm
checkpoint|0||
commit|1|2|--pause -p
compose attach|0||
compose build|0||
compose commit|0||
compose config|0||
compose cp|0||
compose create|0||
compose down|0||
compose events|0||
compose exec|0||
compose export|0||
compose images|0||
compose kill|0||
compose logs|0||
compose ls|0||
compose pause|0||
compose port|0||
compose ps|0||
compose publish|0||
compose pull|0||
compose push|0||
compose restart|0||
compose rm|0||
compose run|0||
compose scale|0||
compose start|0||
compose stats|0||
compose stop|0||
compose top|0||
compose unpause|0||
compose up|0||
compose version|0||
compose wait|0||
compose watch|0||
config create|2|2|
config inspect|1||
config list|0|0|--quiet -q
config ls|0|0|--quiet -q
config remove|1||
config rm|1||
container attach|1|1|--no-stdin --sig-proxy
container commit|1|2|--pause -p
container cp|2|2|--archive -a --follow-link -L --quiet -q
container create|1||
container diff|1|1|
container exec|2||
container export|1|1|
container inspect|1||
container kill|1||
container list|0|0|--all -a --latest -l --no-trunc --quiet -q --size -s
container logs|1|1|--follow -f --timestamps -t --details
container ls|0|0|--all -a --latest -l --no-trunc --quiet -q --size -s
container pause|1||
container port|1|2|
container prune|0|0|--force -f
container ps|0|0|--all -a --latest -l --no-trunc --quiet -q --size -s
container remove|1||
container rename|2|2|
container restart|1||
container rm|1||
container run|1||
container start|1||
container stats|0||
container stop|1||
container top|1||
container unpause|1||
container update|1||
container wait|1||
context create|1|1|
context export|1|2|
context import|2|2|
context inspect|0||
context list|0|0|--quiet -q
context ls|0|0|--quiet -q
context remove|1||
context rm|1||
context show|0|0|
context update|1|1|
context use|1|1|
cp|2|2|--archive -a --follow-link -L --quiet -q
create|1||
diff|1|1|
events|0|0|
exec|2||
export|1|1|
history|1|1|--human -H --no-trunc --quiet -q
image build|1|1|--no-cache --pull --quiet -q --compress --disable-content-trust --force-rm --rm
image history|1|1|--human -H --no-trunc --quiet -q
image import|1||
image inspect|1||
image list|0|1|--all -a --digests --no-trunc --quiet -q --tree
image load|0|0|--quiet -q
image ls|0|1|--all -a --digests --no-trunc --quiet -q --tree
image prune|0|0|--all -a --force -f
image pull|1|1|--all-tags -a --disable-content-trust --quiet -q
image push|1|1|--all-tags -a --quiet -q --disable-content-trust
image remove|1||
image rmi|1||
image rm|1||
image save|1||
image tag|2|2|
images|0|1|--all -a --digests --no-trunc --quiet -q --tree
import|1||
info|0|0|
inspect|1||
kill|1||
load|0|0|--quiet -q
login|0|1|--password-stdin
logout|0|1|
logs|1|1|--follow -f --timestamps -t --details
manifest annotate|2||
manifest create|2||
manifest inspect|1||
manifest push|1||
manifest rm|1||
network connect|2|2|
network create|1|1|--internal --ipv4 --ipv6 --attachable --ingress --config-only
network disconnect|2|2|--force -f
network inspect|1||
network list|0|0|--no-trunc --quiet -q
network ls|0|0|--no-trunc --quiet -q
network prune|0|0|--force -f
network remove|1||
network rm|1||
node demote|1||
node inspect|1||
node list|0|0|--quiet -q
node ls|0|0|--quiet -q
node promote|1||
node ps|0||
node remove|1||
node rm|1||
node update|1|1|
pause|1||
plugin create|2||
plugin disable|1|1|--force -f
plugin enable|1|1|
plugin inspect|1||
plugin install|1||
plugin list|0|0|--no-trunc --quiet -q
plugin ls|0|0|--no-trunc --quiet -q
plugin push|1|1|--disable-content-trust
plugin remove|1||
plugin rm|1||
plugin set|2||
plugin upgrade|1|2|--disable-content-trust --grant-all-permissions --skip-remote-check
port|1|2|
ps|0|0|--all -a --latest -l --no-trunc --quiet -q --size -s
pull|1|1|--all-tags -a --disable-content-trust --quiet -q
push|1|1|--all-tags -a --quiet -q --disable-content-trust
rename|2|2|
restart|1||
rmi|1||
rm|1||
run|1||
save|1||
search|1|1|--no-trunc
secret create|1|2|
secret inspect|1||
secret list|0|0|--quiet -q
secret ls|0|0|--quiet -q
secret remove|1||
secret rm|1||
service create|1||
service inspect|1||
service list|0|0|--quiet -q
service logs|1|1|--no-resolve --no-trunc --no-task-ids --raw --follow -f --timestamps -t --details
service ls|0|0|--quiet -q
service ps|1||
service remove|1||
service rm|1||
service rollback|1|1|--detach -d --quiet -q
service scale|1||
service update|1|1|--detach -d --quiet -q --with-registry-auth --no-resolve-image --no-healthcheck --read-only --tty -t --init --rollback --force
stack config|0|0|--skip-interpolation
stack deploy|1|1|--detach -d --prune --quiet -q --with-registry-auth
stack down|1||
stack list|0|0|
stack ls|0|0|
stack ps|1|1|--no-resolve --no-trunc --quiet -q
stack remove|1||
stack rm|1||
stack services|1|1|--quiet -q
stack up|1|1|--detach -d --prune --quiet -q --with-registry-auth
start|1||
stats|0||
stop|1||
swarm ca|0|0|--rotate --detach -d --quiet -q
swarm init|0|0|--force-new-cluster --autolock
swarm join-token|1|1|--rotate --quiet -q
swarm join|1|1|
swarm leave|0|0|--force -f
swarm unlock-key|0|0|--rotate --quiet -q
swarm unlock|0|0|
swarm update|0|0|--autolock
system df|0|0|--verbose -v
system events|0|0|
system info|0|0|
system prune|0|0|--all -a --force -f --volumes
tag|2|2|
top|1||
trust inspect|1||
trust key generate|1|1|
trust key load|1|1|
trust revoke|1|1|--yes -y
trust signer add|2||
trust signer remove|2||
trust sign|1|1|--local
unpause|1||
update|1||
version|0|0|
volume create|0|1|
volume inspect|1||
volume list|0|0|--cluster --quiet -q
volume ls|0|0|--cluster --quiet -q
volume prune|0|0|--all -a --force -f
volume remove|1||
volume rm|1||
volume update|0|1|
wait|1||`;
